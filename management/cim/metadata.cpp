#include "cim/metadata.hpp"

namespace clus::cim {
namespace {

Value text_or_null(const std::string& text) { return text.empty() ? Value() : text; }

std::string mof_value(const Value& value, Type type) {
  if (const auto* object = std::get_if<InstancePtr>(&value)) {
    if (type.scalar == Scalar::Reference) return string_constant((*object)->relative_path());
    const std::string text = mof_text(**object);
    return text.substr(0, text.rfind(';'));
  }
  if (const auto* text = std::get_if<std::string>(&value)) {
    std::string one_line;
    for (const char each : string_constant(*text))
      one_line += each == '\n' ? "\\n" : each == '\r' ? "\\r" : std::string(1, each);
    return one_line;
  }
  if (const auto* truth = std::get_if<bool>(&value)) return *truth ? "TRUE" : "FALSE";
  if (!type.is_array) return std::get<std::string>(convert(value, {}).value());
  std::string items;
  if (const auto* texts = std::get_if<Texts>(&value))
    for (const std::string& each : *texts) items += ", " + mof_value(each, {});
  else if (const auto* objects = std::get_if<Instances>(&value))
    for (const InstancePtr& each : *objects) items += ", " + mof_value(each, {Scalar::Object});
  else
    for (const std::uint32_t each : std::get<Numbers>(value)) items += ", " + std::to_string(each);
  return '{' + items.erase(0, 2) + '}';
}

std::string mof_declaration(const Member& member) {
  const char* const qualifier = member.is_key() ? "[key] "
                                : member.is_in  ? (member.is_out ? "[in, out] " : "[in] ")
                                : member.is_out ? "[out] "
                                                : "";
  return qualifier + (member.refers_to.empty() ? "" : member.refers_to + ' ') + name_of(Type{member.type.scalar}) +
         ' ' + member.name + (member.type.is_array ? "[]" : "");
}

std::string mof_class(const Class& type) {
  std::string text = "class " + type.name + (type.ancestors.empty() ? "" : " : " + type.ancestors[0]) + "\n{\n";
  for (const Member& each : type.members) text += '\t' + mof_declaration(each) + ";\n";
  for (const Method& method : type.methods) {
    const auto result = method.output->find("ReturnValue");
    text += method.is_static ? "\t[static] " : "\t";
    text += (result ? name_of(method.output->members[*result].type) : "void") + ' ' + method.name + '(';
    for (const Member& each : method.parameters) text += (each.position == 0 ? "" : ", ") + mof_declaration(each);
    text += ");\n";
  }
  return text + "};\n";
}

}  // namespace

const ClassPtr& system_class() {
  static const ClassPtr* const type = new ClassPtr(make_class({"___SYSTEM",
                                                               {{"__GENUS", {Scalar::Sint32}},
                                                                {"__CLASS"},
                                                                {"__SUPERCLASS"},
                                                                {"__DYNASTY"},
                                                                {"__RELPATH"},
                                                                {"__PROPERTY_COUNT", {Scalar::Sint32}},
                                                                {"__DERIVATION", {Scalar::String, true}},
                                                                {"__SERVER"},
                                                                {"__NAMESPACE"},
                                                                {"__PATH"}}}));
  return *type;
}

Instance system_properties(const Instance& instance) {
  const Class& type = *instance.type;
  Instance properties(system_class());
  properties.values = {std::int64_t{instance.is_class ? 1 : 2},
                       type.name,
                       type.ancestors.empty() ? Value() : type.ancestors.front(),
                       type.ancestors.empty() ? type.name : type.ancestors.back(),
                       text_or_null(instance.relative_path()),
                       std::int64_t{std::ssize(type.members)},
                       type.ancestors,
                       text_or_null(instance.server),
                       text_or_null(instance.server.empty() ? "" : type.name_space()),
                       text_or_null(instance.path())};
  return properties;
}

NamedValues qualifiers_of(const Class& type) {
  NamedValues all;
  if (type.is_association()) all.emplace_back("Association", true);
  if (!type.keys().empty()) all.emplace_back("dynamic", true);
  return all;
}

NamedValues qualifiers_of(const Member& member) {
  NamedValues all{
      {"CIMTYPE", name_of(Type{member.type.scalar}) + (member.refers_to.empty() ? "" : ':' + member.refers_to)}};
  if (member.is_key()) all.emplace_back("key", true);
  if (member.position >= 0) all.emplace_back("ID", std::int64_t{member.position});
  if (member.is_in) all.emplace_back("in", true);
  if (member.is_out) all.emplace_back("out", true);
  if (!member.is_in && !member.is_out) all.emplace_back("read", true);
  return all;
}

NamedValues qualifiers_of(const Method& method) {
  NamedValues all{{"implemented", true}};
  if (method.is_static) all.emplace_back("static", true);
  return all;
}

Type type_of_qualifier(const Value& value) {
  return {std::holds_alternative<bool>(value)          ? Scalar::Boolean
          : std::holds_alternative<std::string>(value) ? Scalar::String
                                                       : Scalar::Sint32};
}

std::string mof_text(const Instance& instance) {
  const Class& type = *instance.type;
  if (instance.is_class) return mof_class(type);
  std::string text = "\ninstance of " + type.name + "\n{\n";
  for (std::size_t i = 0; i < type.members.size(); ++i)
    if (!is_null(instance.values[i]))
      text += '\t' + type.members[i].name + " = " + mof_value(instance.values[i], type.members[i].type) + ";\n";
  return text + "};\n";
}

}  // namespace clus::cim
