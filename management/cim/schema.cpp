#include "cim/schema.hpp"

#include <algorithm>

#include "base/format.hpp"
#include "base/text.hpp"
#include "cim/class_table.hpp"

namespace clus::cim {
namespace {

bool has_name(const Texts& names, std::string_view name) {
  return std::ranges::any_of(names, [&](const std::string& each) { return same_name(each, name); });
}

bool is_superclass(std::string_view name) {
  return std::ranges::any_of(all_classes(), [&](const ClassPtr& each) { return has_name(each->ancestors, name); });
}

}  // namespace

bool same_name(std::string_view a, std::string_view b) { return a.size() == b.size() && (a == b || same_folded(a, b)); }

bool is_namespace(std::string given, std::string_view name) {
  std::ranges::replace(given, '/', '\\');
  given.erase(given.find_last_not_of("\\ ") + 1);
  return same_name(given.erase(0, given.find_first_not_of("\\ ")), name);
}

std::span<const Member> Class::keys() const {
  return {members.begin(), std::ranges::find_if_not(members, &Member::is_key)};
}

bool Class::is_a(std::string_view class_name) const {
  return same_name(name, class_name) || has_name(ancestors, class_name);
}

const char* Class::name_space() const {
  return name == kNamespacesClass ? kRootNamespace : is_computer_class(name) ? kComputerNamespace : kNamespace;
}

std::optional<std::size_t> Class::find(std::string_view member) const {
  for (std::size_t i = 0; i < members.size(); ++i)
    if (same_name(members[i].name, member)) return i;
  return std::nullopt;
}

std::size_t Class::index_of(std::string_view member) const {
  if (const auto found = find(member)) return *found;
  throw invalid_query("The class " + name + " has no member " + excerpt(member) + ".");
}

const Method& Class::method(std::string_view method_name) const {
  for (const Method& each : methods)
    if (same_name(each.name, method_name)) return each;
  const std::string known = methods.empty() ? "" : " Its methods are: " + joined(methods, ", ", &Method::name) + '.';
  if (has_name(unsupported_methods, method_name)) throw not_supported(name + '.' + std::string(method_name));
  throw Failure(Code::InvalidMethod, name + " has no method " + excerpt(method_name) + '.' + known);
}

ClassPtr make_class(Class type) { return std::make_shared<const Class>(std::move(type)); }

ClassPtr with_members(const ClassPtr& type, const std::function<bool(const Member&)>& keeps) {
  if (std::ranges::all_of(type->members, keeps)) return type;
  Class smaller = *type;
  std::erase_if(smaller.members, std::not_fn(keeps));
  return make_class(std::move(smaller));
}

const std::vector<ClassPtr>& all_classes() { return class_table().classes; }

const ClassPtr& class_named(std::string_view name) {
  for (const ClassTable* table : {&class_table(), &computer_class_table()})
    for (const ClassPtr& each : table->classes)
      if (same_name(each->name, name)) return each;
  for (const std::string& each : class_table().unsupported)
    if (each.ends_with('*') ? same_name(std::string(name.substr(0, each.size() - 1)) + '*', each)
                            : same_name(name, each))
      throw not_supported("The class " + excerpt(name));
  if (is_superclass(name)) throw not_supported("The abstract class " + excerpt(name));
  std::vector<std::string> known;
  const bool is_of_computer = same_name(name.substr(0, 6), "Win32_");
  for (const ClassPtr& each : is_of_computer ? computer_class_table().classes : all_classes())
    if (each->name != kNamespacesClass) known.push_back(each->name);
  throw Failure(Code::InvalidClass, "Invalid class " + excerpt(name) + ". The classes of " +
                                        (is_of_computer ? "a simulated computer" : kNamespace) +
                                        " are: " + joined(known, ", ") + '.');
}

bool is_computer_class(std::string_view name) {
  return std::ranges::any_of(computer_class_table().classes,
                             [&](const ClassPtr& each) { return same_name(each->name, name); });
}

void require_class(std::string_view name) {
  if (!is_superclass(name)) class_named(name);
}

}  // namespace clus::cim
