#include "runner/permissions/rules_file.hpp"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <iterator>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "base/ip_address.hpp"
#include "base/text.hpp"
#include "config/json_cursor.hpp"
#include "runner/permissions/ownership.hpp"

namespace clus::runner {
namespace {

constexpr std::int64_t kFormat = 1;

// A JSON value of the allowlist, with its path for error messages. Extends config::JsonCursor by required keys, empty
// lists and arbitrary strings.
class Place {
 public:
  Place(const config::JsonValue& value, std::string path, std::optional<config::JsonFault>& first)
      : value_(value), path_(std::move(path)), first_(first) {}

  config::JsonCursor cursor() const { return {value_, path_, first_}; }
  void expect(const std::string& what) const { cursor().refuse("is " + cursor().described() + "; expected " + what); }

  // Records an error if the object has a key outside `known`, or lacks one of the first `required` keys of `known`.
  void has_keys(const std::vector<std::string_view>& known, std::size_t required) const {
    const std::string all = joined(known, ", ", std::identity());
    cursor().each_member([&](const std::string& key, const config::JsonCursor& at) {
      if (std::find(known.begin(), known.end(), key) == known.end())
        at.refuse("is not a known key" + config::JsonCursor::suggestion(key, known) + "one of " + all);
    });
    for (std::size_t at = 0; at < required; ++at)
      if (!member(known[at])) cursor().refuse("lacks the key " + std::string(known[at]));
  }

  std::optional<Place> member(std::string_view key) const {
    if (const auto* object = std::get_if<config::JsonObject>(&value_.data))
      for (const config::JsonMember& each : *object)
        if (each.key == key) return Place(each.value, config::member_path(path_, key), first_);
    return std::nullopt;
  }

  std::vector<Place> list(std::string_view key) const {
    std::vector<Place> elements;
    const auto found = member(key);
    if (!found) return elements;
    const auto* array = std::get_if<config::JsonArray>(&found->value_.data);
    if (array == nullptr) found->expect("an array");
    for (std::size_t at = 0; array != nullptr && at < array->size(); ++at)
      elements.emplace_back((*array)[at], config::element_path(found->path_, at), first_);
    return elements;
  }

  std::string text() const {
    if (const auto* found = std::get_if<std::string>(&value_.data)) return *found;
    expect("a string");
    return {};
  }

  // Both overloads read the member `key` into `value`, and leave `value` unchanged if the key is missing.
  void read(std::string_view key, std::string& value) const {
    if (const auto found = member(key)) value = found->text();
  }
  void read(std::string_view key, bool& value) const {
    if (const auto found = member(key)) value = found->cursor().flag();
  }

  std::string path_at(std::string_view key) const {
    const auto found = member(key);
    std::string path = found ? found->cursor().text() : "";
    if (found && !path.starts_with('/')) found->expect("a path that begins with /");
    return path;
  }

 private:
  const config::JsonValue& value_;
  std::string path_;
  std::optional<config::JsonFault>& first_;
};

template <class T>
void read_each(const std::vector<Place>& places, Rules& rules) {
  for (const Place& place : places) {
    if (const auto parsed = T::parse(place.text()))
      rules.add(*parsed);
    else
      place.expect(T::kExpected);
  }
}

DnsServer dns_at(const Place& place) {
  place.has_keys({"server", "zone", "port", "key_file"}, 2);
  DnsServer dns{.key_file = place.path_at("key_file")};
  if (const auto server = place.member("server")) {
    const auto address = Ip::parse(server->text());
    if (!address) server->expect("a numeric address");
    dns.address = address.value_or(Ip{});
  }
  if (const auto zone = place.member("zone")) {
    dns.zone = zone->text();
    if (dns.zone.ends_with('.')) dns.zone.pop_back();
    if (!is_host_name(dns.zone) || ('.' + dns.zone + '.').find("..") != std::string::npos)
      zone->expect("the name of a zone, such as example.org");
  }
  if (const auto port = place.member("port")) dns.port = static_cast<std::uint16_t>(port->cursor().number(1, 65'535));
  return dns;
}

Watchdog watchdog_at(const Place& place) {
  place.has_keys({"device", "timeout_seconds"}, 2);
  const auto timeout = place.member("timeout_seconds");
  return {place.path_at("device"), timeout ? 1'000 * timeout->cursor().number(1, 600) : 0};
}

Entry application_at(const Place& place) {
  place.has_keys({"command_line", "directory", "use_network_name", "user", "health_check", "ends_with_processes"}, 1);
  ApplicationEntry entry;
  place.read("command_line", entry.command_line);
  place.read("directory", entry.directory);
  place.read("use_network_name", entry.uses_network_name);
  place.read("user", entry.user);
  place.read("health_check", entry.health_check);
  place.read("ends_with_processes", entry.ends_with_processes);
  return entry;
}

Entry unit_at(const Place& place) {
  place.has_keys({"unit", "parameters", "health_check", "ends_with_processes"}, 1);
  UnitEntry entry;
  place.read("unit", entry.unit);
  place.read("parameters", entry.parameters);
  place.read("health_check", entry.health_check);
  place.read("ends_with_processes", entry.ends_with_processes);
  entry.has_declaration = place.member("ends_with_processes").has_value();
  entry.unit = full_unit_name(entry.unit);
  return entry;
}

Entry agent_at(const Place& place) {
  place.has_keys({"path", "parameters", "ends_with_processes"}, 1);
  AgentEntry entry;
  place.read("path", entry.path);
  place.read("ends_with_processes", entry.ends_with_processes);
  if (const auto parameters = place.member("parameters"))
    parameters->cursor().each_member(
        [&](const std::string& name, const config::JsonCursor&) { parameters->read(name, entry.parameters[name]); });
  return entry;
}

Entry dll_at(const Place& place) {
  place.has_keys({"type", "path", "ends_with_processes"}, 2);
  DllEntry entry;
  place.read("type", entry.type);
  place.read("path", entry.path);
  place.read("ends_with_processes", entry.ends_with_processes);
  return entry;
}

void read_entries(const std::vector<Place>& places, Entry (*entry_at)(const Place&), Rules& rules) {
  for (const Place& place : places) {
    const Entry entry = entry_at(place);
    if (const auto flaw = flaw_of(entry))
      place.cursor().refuse("cannot run: " + *flaw);
    else if (rules.match(entry) != nullptr)
      place.cursor().refuse("has the same properties as an earlier entry");
    else
      rules.entries.push_back(entry);
  }
}

Rules rules_at(const Place& top) {
  if (const auto format = top.member("format"); format && !format->cursor().is_number(kFormat))
    format->expect(std::to_string(kFormat) + ", the only format that this version of clusnode knows");
  top.has_keys({"format", "addresses", "names", "dns", "watchdog", "applications", "units", "agents", "resource_dlls"},
               1);
  Rules rules;
  read_each<AddressRange>(top.list("addresses"), rules);
  read_each<NamePattern>(top.list("names"), rules);
  if (const auto dns = top.member("dns")) rules.dns = dns_at(*dns);
  if (const auto watchdog = top.member("watchdog")) rules.watchdog = watchdog_at(*watchdog);
  read_entries(top.list("applications"), application_at, rules);
  read_entries(top.list("units"), unit_at, rules);
  read_entries(top.list("agents"), agent_at, rules);
  read_entries(top.list("resource_dlls"), dll_at, rules);
  return rules;
}

std::string json_text(std::string_view text) {
  std::string json = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') json += '\\';
    char escape[8] = {c};
    if (static_cast<unsigned char>(c) < ' ' || c == '\x7F') std::snprintf(escape, sizeof escape, "\\u%04x", c);
    json += escape;
  }
  return json + '"';
}

using Items = std::vector<std::string>;

std::string json_member(std::string_view key, const std::string& json) { return json_text(key) + ": " + json; }
std::string json_flag(bool flag) { return flag ? "true" : "false"; }
std::string json_object(const Items& members) { return '{' + joined(members, ", ") + '}'; }
std::string json_list(const Items& items) {
  return items.empty() ? "[]" : "[\n    " + joined(items, ",\n    ") + "\n  ]";
}

std::string json_of(const DnsServer& dns) {
  Items members{json_member("server", json_text(dns.address.text())), json_member("port", std::to_string(dns.port)),
                json_member("zone", json_text(dns.zone))};
  if (!dns.key_file.empty()) members.push_back(json_member("key_file", json_text(dns.key_file)));
  return json_object(members);
}

std::string json_of(const Watchdog& watchdog) {
  return json_object({json_member("device", json_text(watchdog.device.native())),
                      json_member("timeout_seconds", std::to_string(watchdog.timeout_ms / 1'000))});
}

// Formats an entry's members as a JSON object. Omits an empty "health_check".
std::string json_with_health_check(const std::string& url, Items members) {
  if (!url.empty()) members.push_back(json_member("health_check", json_text(url)));
  return json_object(members);
}

// Adds "ends_with_processes" only if it is set, so that a runner that has not been restarted since the upgrade can
// still read the entries of applications and resource DLLs.
Items with_declaration(bool ends_with_processes, Items members) {
  if (ends_with_processes) members.push_back(json_member("ends_with_processes", json_flag(true)));
  return members;
}

std::string json_of(const ApplicationEntry& entry) {
  const Items members{
      json_member("command_line", json_text(entry.command_line)), json_member("directory", json_text(entry.directory)),
      json_member("use_network_name", json_flag(entry.uses_network_name)), json_member("user", json_text(entry.user))};
  return json_with_health_check(entry.health_check, with_declaration(entry.ends_with_processes, members));
}

std::string json_of(const UnitEntry& entry) {
  Items members{json_member("unit", json_text(entry.unit)), json_member("parameters", json_text(entry.parameters))};
  if (entry.ends_with_processes || entry.has_declaration)
    members.push_back(json_member("ends_with_processes", json_flag(entry.ends_with_processes)));
  return json_with_health_check(entry.health_check, members);
}

std::string json_of(const AgentEntry& entry) {
  Items parameters;
  for (const auto& [name, value] : entry.parameters) parameters.push_back(json_member(name, json_text(value)));
  return json_object({json_member("path", json_text(entry.path)), json_member("parameters", json_object(parameters)),
                      json_member("ends_with_processes", json_flag(entry.ends_with_processes))});
}

std::string json_of(const DllEntry& entry) {
  return json_object(with_declaration(entry.ends_with_processes, {json_member("type", json_text(entry.type)),
                                                                  json_member("path", json_text(entry.path))}));
}

template <class Kind>
std::string json_of_entries(const Rules& rules) {
  Items items;
  for (const Entry& entry : rules.entries)
    if (const auto* of_kind = std::get_if<Kind>(&entry)) items.push_back(json_of(*of_kind));
  return json_list(items);
}

template <class T>
std::string json_of_texts(const std::vector<T>& all) {
  Items items;
  for (const T& each : all) items.push_back(json_text(each.text()));
  return json_list(items);
}

}  // namespace

Result<Rules> parse_rules(std::string_view text, const std::string& file) {
  const auto json = config::read_json(text);
  std::optional<config::JsonFault> fault;
  if (const auto* top = std::get_if<config::JsonValue>(&json)) {
    Rules rules = rules_at({*top, "", fault});
    if (!fault) return rules;
  } else {
    fault = std::get<config::JsonFault>(json);
  }
  return cause::keep(Error::BadConfiguration,
                     printable(file + ", line " + std::to_string(fault->line) + ": " +
                               (fault->path.empty() ? "the file" : fault->path) + ' ' + fault->what + '.'));
}

Result<std::string> read_rules_text(const std::filesystem::path& file, std::size_t most_bytes) {
  if (const auto flaw = flaw_of_path(file))
    return cause::keep(flaw->is_missing ? Error::FileNotFound : Error::AccessDenied, flaw->why);
  std::ifstream stream;
  if (std::error_code none; is_regular_file(file, none)) stream.open(file, std::ios::binary);
  if (!stream.is_open())
    return cause::keep(Error::AccessDenied,
                       file.string() + " is not a file that this user can read. Run this command as root.");
  std::string text;
  for (std::istreambuf_iterator<char> at(stream), end; at != end && text.size() < most_bytes; ++at) text += *at;
  return text;
}

std::string text_of(const Rules& rules) {
  Items members{json_member("format", std::to_string(kFormat)),
                json_member("addresses", json_of_texts(rules.addresses)),
                json_member("names", json_of_texts(rules.names))};
  if (rules.dns) members.push_back(json_member("dns", json_of(*rules.dns)));
  if (rules.watchdog) members.push_back(json_member("watchdog", json_of(*rules.watchdog)));
  members.push_back(json_member("applications", json_of_entries<ApplicationEntry>(rules)));
  members.push_back(json_member("units", json_of_entries<UnitEntry>(rules)));
  members.push_back(json_member("agents", json_of_entries<AgentEntry>(rules)));
  if (const std::string dlls = json_of_entries<DllEntry>(rules); dlls != json_list({}))
    members.push_back(json_member("resource_dlls", dlls));
  return "{\n  " + joined(members, ",\n  ") + "\n}\n";
}

bool has_comments(std::string_view text) {
  bool is_in_text = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '/' && !is_in_text) return true;
    if (text[at] == '"') is_in_text = !is_in_text;
    if (text[at] == '\\') ++at;
  }
  return false;
}

}  // namespace clus::runner
