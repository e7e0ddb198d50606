#include "cim/xml.hpp"

#include "base/xml_text.hpp"

namespace clus::cim {
namespace {

std::string xml_element(const std::string& tag, const std::string& attributes, const std::string& contents) {
  return '<' + tag + attributes + '>' + contents + "</" + tag + '>';
}

std::string xml_scalar(const Value& value, const char* tag = "VALUE") {
  if (const auto* const truth = std::get_if<bool>(&value)) return xml_element(tag, {}, *truth ? "TRUE" : "FALSE");
  return xml_element(tag, {}, xml_escaped(std::get<std::string>(convert(value, {}).value())));
}

std::string xml_instance_name(const Instance& path) {
  std::string keys;
  for (const Member& each : path.type->keys())
    keys += xml_element("KEYBINDING", xml_attribute("NAME", each.name), xml_scalar(path.get(each.name), "KEYVALUE"));
  return xml_element("INSTANCENAME", xml_attribute("CLASSNAME", path.type->name), keys);
}

std::string xml_value(const Value& value, Type type) {
  if (is_null(value)) return {};
  if (const auto* const object = std::get_if<InstancePtr>(&value))
    return type.scalar == Scalar::Object ? xml_element("VALUE.OBJECT", {}, xml_text(**object))
                                         : xml_element("VALUE.REFERENCE", {}, xml_instance_name(**object));
  if (!type.is_array) return xml_scalar(value);
  std::string items;
  if (const auto* const objects = std::get_if<Instances>(&value)) {
    for (const InstancePtr& each : *objects) items += xml_value(each, {Scalar::Object});
    return xml_element("VALUE.OBJECTARRAY", {}, items);
  }
  if (const auto* const texts = std::get_if<Texts>(&value))
    for (const std::string& each : *texts) items += xml_scalar(each);
  else
    for (const std::uint32_t each : std::get<Numbers>(value)) items += xml_scalar(unsigned_value(each));
  return xml_element("VALUE.ARRAY", {}, items);
}

std::string xml_property(const Member& member, const Value& value) {
  const std::string name = xml_attribute("NAME", member.name), contents = xml_value(value, member.type);
  if (member.type.scalar == Scalar::Object)
    return xml_element(member.type.is_array ? "PROPERTY.OBJECTARRAY" : "PROPERTY.OBJECT", name, contents);
  if (member.type.scalar == Scalar::Reference)
    return xml_element("PROPERTY.REFERENCE", name + xml_attribute("REFERENCECLASS", member.refers_to), contents);
  return xml_element(member.type.is_array ? "PROPERTY.ARRAY" : "PROPERTY",
                     name + xml_attribute("TYPE", name_of(Type{member.type.scalar})), contents);
}

}  // namespace

std::string xml_text(const Instance& instance) {
  const Class& type = *instance.type;
  std::string properties;
  for (std::size_t i = 0; i < type.members.size(); ++i) properties += xml_property(type.members[i], instance.values[i]);
  return instance.is_class ? xml_element("CLASS", xml_attribute("NAME", type.name), properties)
                           : xml_element("INSTANCE", xml_attribute("CLASSNAME", type.name), properties);
}

}  // namespace clus::cim
