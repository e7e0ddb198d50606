#include "cim/instance.hpp"

#include <algorithm>

namespace clus::cim {

const Value& Instance::get(std::string_view member) const {
  static const Value kNull;
  const auto index = type->find(member);
  return index ? values[*index] : kNull;
}

void Instance::set(std::string_view member, Value value) {
  const auto index = type->find(member);
  if (!index) throw Failure(Code::NotFound, type->name + " has no member " + excerpt(member) + '.');
  const Member& known = type->members[*index];
  auto converted = convert(std::move(value), known.type);
  if (!converted)
    throw Failure(Code::TypeMismatch,
                  known.name + " has the type " + name_of(known.type) + ", which cannot hold this value.");
  values[*index] = *std::move(converted);
}

std::string Instance::relative_path() const {
  if (is_class) return type->name;
  std::string text;
  for (std::size_t i = 0; i < type->keys().size(); ++i) {
    if (is_null(values[i])) return {};
    const auto* const reference = std::get_if<InstancePtr>(&values[i]);
    text += (i == 0 ? type->name + '.' : ",") + type->members[i].name + '=' +
            string_constant(reference ? (*reference)->relative_path() : std::get<std::string>(values[i]));
  }
  return text;
}

std::string Instance::path() const {
  const std::string relative = relative_path();
  return relative.empty() || server.empty() ? "" : "\\\\" + server + '\\' + type->name_space() + ':' + relative;
}

InstancePtr share(Instance instance) { return std::make_shared<const Instance>(std::move(instance)); }

Instance describe(ClassPtr type) {
  Instance description(std::move(type));
  description.is_class = true;
  return description;
}

Instance as_instance_of(const ClassPtr& type, Instance instance) {
  if (type == instance.type) return instance;
  std::vector<Value> values;
  for (const Member& each : type->members) values.push_back(instance.get(each.name));
  instance.type = type;
  instance.values = std::move(values);
  return instance;
}

bool same_value(const Value& a, const Value& b) {
  if (const auto* some = std::get_if<Instances>(&a), *others = std::get_if<Instances>(&b); some && others)
    return std::ranges::equal(*some, *others, same_value);
  const auto *const left = std::get_if<InstancePtr>(&a), *const right = std::get_if<InstancePtr>(&b);
  return left && right ? same_values(**left, **right) : a == b;
}

bool same_values(const Instance& a, const Instance& b) {
  return a.type->name == b.type->name && std::ranges::equal(a.values, b.values, same_value) &&
         std::ranges::equal(a.type->members, b.type->members, {}, &Member::name, &Member::name);
}

NamedValues changes_of(const Instance& before, const Instance& now) {
  NamedValues changes;
  for (std::size_t i = 0; i < now.values.size(); ++i) {
    const Member& member = now.type->members[i];
    const Value& earlier = before.get(member.name);
    if (same_value(earlier, now.values[i])) continue;
    Value& value = changes.emplace_back(member.name, now.values[i]).second;
    if (member.type.scalar != Scalar::Object || is_null(earlier) || is_null(value)) continue;
    const Instance &first = *std::get<InstancePtr>(earlier), &second = *std::get<InstancePtr>(now.values[i]);
    const auto differs = [&](const Member& each) { return !same_value(first.get(each.name), second.get(each.name)); };
    value = share(as_instance_of(with_members(second.type, differs), second));
  }
  return changes;
}

std::string string_constant(std::string_view text) {
  std::string constant = "\"";
  for (const char each : text) {
    if (each == '\\' || each == '"') constant += '\\';
    constant += each;
  }
  return constant + '"';
}

}  // namespace clus::cim
