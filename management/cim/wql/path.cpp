#include "cim/wql/path.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/text.hpp"

namespace clus::cim {
namespace {

// Parses an object path up to its class name. The namespace ends at the last colon before the keys, because the host
// may be an IPv6 address.
Instance take_class_path(Scanner& scanner) {
  const std::string_view text = scanner.rest();
  const std::size_t colon = text.rfind(':', text.find_first_of("=}"));
  if (colon == text.npos) return Instance(class_named(scanner.word("the class of a path")));
  const Location location{std::string(text.substr(0, colon))};
  scanner.skip(colon + 1);
  Instance path(class_named(scanner.word("the class of a path")));
  if (!is_namespace(location.name_space, path.type->name_space()))
    throw invalid_query("The path begins with " + excerpt(text.substr(0, colon)) + ", which is not in " +
                        path.type->name_space() + '.');
  path.server = location.host;
  return path;
}

void take_keys(Scanner& scanner, Instance& path);

// Parses the value of a key in a WMI object path. The key of an association holds a nested path, which cannot nest
// further. Single-quoted text has no escapes.
Value take_key(Scanner& scanner, const Member& key) {
  Value text = scanner.rest().starts_with('\'') ? scanner.string(false) : convert(scanner.constant(), {}).value();
  if (key.refers_to.empty() || is_null(text)) return text;
  Scanner inner(std::get<std::string>(text));
  Instance end = take_class_path(inner);
  if (end.type->name != key.refers_to) throw invalid_query(key.name + " refers to " + key.refers_to + '.');
  take_keys(inner, end);
  inner.expect_end("another key");
  return share(std::move(end));
}

void take_keys(Scanner& scanner, Instance& path) {
  const auto keys = path.type->keys();
  const auto wrong_keys = [&] {
    const std::string names = joined(keys, ", ", &Member::name);
    return invalid_query("A path of " + path.type->name + " names each of its keys once: " + names + '.');
  };
  if (path.type->name == "Win32_OperatingSystem" && scanner.take("=@")) {  // "=@" is WMI's syntax for a singleton
    path.values[0] = std::string("@");
  } else if (keys.size() == 1 && scanner.take("=")) {
    path.values[0] = take_key(scanner, keys[0]);
  } else {
    scanner.expect(".");
    do {
      const std::size_t index = path.type->index_of(scanner.word("a key"));
      if (index >= keys.size() || !is_null(path.values[index])) throw wrong_keys();
      scanner.expect("=");
      path.values[index] = take_key(scanner, keys[index]);
    } while (scanner.take(","));
  }
  if (path.relative_path().empty()) throw wrong_keys();
}

}  // namespace

Location::Location(std::string text) : name_space(std::move(text)) {
  std::ranges::replace(name_space, '/', '\\');
  if (!name_space.starts_with("\\\\")) return;
  host = name_space.substr(2, name_space.find('\\', 2) - 2);
  name_space.erase(0, host.size() + 3);
}

Instance take_instance_path(Scanner& scanner) {
  Instance path = take_class_path(scanner);
  take_keys(scanner, path);
  return path;
}

Instance parse_path(std::string_view text) try {
  Scanner scanner(text);
  Instance path = take_class_path(scanner);
  path.is_class = scanner.at_end();
  if (!path.is_class) take_keys(scanner, path);
  scanner.expect_end("another key");
  return path;
} catch (const Failure& failure) {
  if (failure.code() != Code::InvalidQuery) throw;
  throw Failure(Code::InvalidPath, excerpt(text) + " is not an object path. " + failure.what());
}

bool same_path(const Instance& a, const Instance& b) { return same_folded(a.relative_path(), b.relative_path()); }

}  // namespace clus::cim
