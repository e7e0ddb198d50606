#include "runner/permissions/fence_file.hpp"

#include <algorithm>
#include <stdexcept>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "runner/permissions/json_file.hpp"
#include "runner/permissions/programs.hpp"
#include "runner/permissions/rules_file.hpp"

namespace clus::runner {
namespace {

void require_of_fence_file(bool holds, const std::string& rule) {
  if (!holds) throw std::invalid_argument(rule);
}

bool is_fence_word(const std::string& name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '-' || c == '.';
  });
}

// Parses one fence device. Each option becomes a line of the agent's standard input, so it must have no line break. No
// option may set the action, which older agents call "option".
FenceDevice fence_device_in(const std::string& subject, const nlohmann::json& entry) {
  require_of_fence_file(entry.is_object() && entry.size() == 2 && entry.value("agent", nlohmann::json()).is_string() &&
                            entry.value("options", nlohmann::json()).is_object(),
                        subject + R"( must have a string "agent" and an object "options", or a list "devices" of )" +
                            R"(such. Its only other keys are "power_on" and "after_failed_stop".)");
  FenceDevice device{entry.at("agent").get<std::string>()};
  for (const auto& [name, value] : entry.at("options").items()) {
    require_of_fence_file(is_fence_word(name), subject + " has an option whose name is not a single word.");
    require_of_fence_file(name != "action" && name != "option", subject + " must not set the action.");
    const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
    require_of_fence_file(
        value.is_primitive() && !value.is_null() && std::ranges::none_of(text, [](unsigned char c) { return c < ' '; }),
        subject + " needs one line of text, a number or a Boolean for the option " + name + ".");
    device.options[name] = text;
  }
  return device;
}

FenceEntry fence_entry_in(const std::string& machine, nlohmann::json json) {
  const std::string subject = "The entry of " + printable(machine);
  const auto take_flag = [&](const char* key, bool& flag) {
    if (!json.contains(key)) return;
    require_of_fence_file(json.at(key).is_boolean(), subject + " needs true or false for " + key + ".");
    flag = json.at(key).get<bool>();
    json.erase(key);
  };
  const bool only_opts_out = json.size() == 1 && json.contains("after_failed_stop");
  FenceEntry entry;
  take_flag("power_on", entry.powers_on);
  take_flag("after_failed_stop", entry.after_failed_stop);
  if (only_opts_out) return entry;
  const bool has_list = json.size() == 1 && json.contains("devices") && json.at("devices").is_array();
  for (const nlohmann::json& each : has_list ? json.at("devices") : nlohmann::json::array({json}))
    entry.devices.push_back(fence_device_in(subject, each));
  require_of_fence_file(!entry.devices.empty(), subject + " has no device.");
  return entry;
}

// Returns whether two fence devices have the same agent and options. They then power off the same machine, because an
// agent is not given the target's name.
bool is_same_device(const FenceDevice& a, const FenceDevice& b) {
  return a.options == b.options &&
         find_program(a.agent, "/").value_or(a.agent) == find_program(b.agent, "/").value_or(b.agent);
}

void refuse_if_shared(FenceDevice& device, const std::string& machine, const FenceEntries& entries) {
  const auto is_same = [&](const FenceDevice& each) { return is_same_device(each, device); };
  for (const auto& [other, entry] : entries)
    if (other != machine && std::ranges::any_of(entry.devices, is_same))
      device.refusal = "fencing.json has the same device for " + machine + " and " + other +
                       ", so it is used for neither. Give each machine its own address or plug.";
}

FenceEntries fence_entries_in(const nlohmann::json& all) {
  require_of_fence_file(all.is_object(), "It must be an object with an entry for each machine.");
  FenceEntries entries;
  for (const auto& item : all.items()) {
    const std::string& machine = item.key();
    const auto is_same = [&](const auto& other) { return same_folded(other.first, machine); };
    require_of_fence_file(!machine.empty() && printable(machine) == machine && std::ranges::none_of(entries, is_same),
                          "Each entry must have the name of another machine.");
    entries[machine] = fence_entry_in(machine, item.value());
  }
  for (auto& [machine, entry] : entries)
    for (FenceDevice& device : entry.devices) refuse_if_shared(device, machine, entries);
  return entries;
}

}  // namespace

Result<FenceEntries> read_fence_file(const std::filesystem::path& file) {
  using std::filesystem::perms;
  const auto text = read_rules_text(file, kMostJsonFileBytes + 1);
  if (text.error() == Error::FileNotFound) return FenceEntries();
  if (!text) return text.error();
  if (std::error_code gone; (status(file, gone).permissions() & (perms::group_all | perms::others_all)) != perms::none)
    return cause::keep(Error::AccessDenied, "Only root may have access to its file. Run: chmod 600 " + file.string());
  const auto refuse = [&](const std::string& why) {
    return cause::keep(Error::BadConfiguration, file.string() + " is not valid. " + why);
  };
  const auto json = parse_json_file(*text);
  if (!json) return refuse(std::string(cause::kept_for(json.error())));
  try {
    return fence_entries_in(*json);
  } catch (const std::invalid_argument& error) {
    return refuse(error.what());
  }
}

std::optional<FenceEntry> fence_entry_of(const FenceEntries& entries, const std::string& machine) {
  const auto found = std::ranges::find_if(entries, [&](const auto& each) { return same_folded(each.first, machine); });
  return found == entries.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace clus::runner
