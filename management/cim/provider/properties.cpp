#include "cim/provider/properties.hpp"

#include <map>

#include "base/text.hpp"

namespace clus::cim {
namespace {

namespace lists = property_list;
namespace format = property_list::format;

Type type_of_format(std::uint32_t value_format) {
  switch (value_format) {
    case format::kNumber:
      return {Scalar::Uint32};
    case format::kSigned:
      return {Scalar::Sint32};
    case format::kBigNumber:
      return {Scalar::Uint64};
    case format::kBigSigned:
      return {Scalar::Sint64};
    case format::kWord:
      return {Scalar::Uint16};
    case format::kTime:
      return {Scalar::DateTime};
    case format::kTextList:
      return {Scalar::String, true};
    default:
      return lists::is_text(value_format) ? Type{} : Type{Scalar::Uint8, true};
  }
}

Value decode_value(std::string_view data, Type type) {
  if (type.scalar == Scalar::String) return type.is_array ? Value(decode_texts(data)) : decode_text(data);
  if (type.scalar == Scalar::DateTime) return time_of_filetime(lists::number_in(data));
  if (!type.is_array) return convert(lists::number_in(data), type).value_or(Value());
  const auto* const bytes = reinterpret_cast<const unsigned char*>(data.data());
  return Numbers(bytes, bytes + data.size());
}

std::string encode_value(const std::string& name, const Value& given, std::uint32_t value_format) {
  if (value_format == format::kTime) throw not_supported("Writing the time " + name);
  Instance holder(make_class({"", {{name, type_of_format(value_format)}}}));
  holder.set(name, given);
  const Value& value = holder.values[0];
  if (const auto* text = std::get_if<std::string>(&value)) return lists::text_bytes(*text);
  if (const auto* texts = std::get_if<Texts>(&value)) return lists::texts_bytes(*texts);
  std::string bytes;
  if (const auto* numbers = std::get_if<Numbers>(&value))
    for (const std::uint32_t each : *numbers) bytes += static_cast<char>(each);
  else if (!is_null(value))
    bytes = lists::number_bytes(std::get<std::uint64_t>(convert(value, {Scalar::Uint64}).value()),
                                lists::number_size(value_format));
  return bytes;
}

Failure malformed_list() { return {Code::Failed, "The cluster has returned a malformed list.", ERROR_INVALID_DATA}; }

void set_properties(const Handle& handle, DWORD get, DWORD set, const NamedValues& values) {
  if (values.empty()) return;
  const std::string list = handle.ask(get);
  std::vector<lists::PropertyView> present;
  if (!lists::view_property_list(list, present)) throw malformed_list();
  std::map<std::string, std::uint32_t> formats;
  for (const lists::PropertyView& each : present) formats[fold_case(decode_text(each.name))] = each.format;
  std::vector<lists::ListedProperty> changed;
  for (const auto& [name, value] : values) {
    const auto known = formats.find(fold_case(name));
    if (known == formats.end())
      throw Failure(Code::ReadOnly, excerpt(name) + " is not a property that can be written.");
    changed.push_back({name, {{lists::syntax::kListValue | known->second, encode_value(name, value, known->second)}}});
  }
  handle.tell(set, lists::write_property_list(changed));
}

}  // namespace

std::vector<lists::ListedValue> decode_values(std::string_view list) {
  auto values = lists::read_value_list(list);
  if (!values) throw malformed_list();
  return *std::move(values);
}

Properties::Properties(std::string writable, std::string read_only)
    : writable_(std::move(writable)), read_only_(std::move(read_only)) {
  if (!lists::view_property_list(writable_, all_)) throw malformed_list();
  writable_count_ = all_.size();
  if (!lists::view_property_list(read_only_, all_)) throw malformed_list();
}

Value Properties::get(std::string_view name) const {
  for (const lists::PropertyView& each : all_)
    if (each.is_named(name)) return decode_value(each.data, type_of_format(each.format));
  return {};
}

Instance Properties::as_object(const std::string& class_name) const {
  Class type{class_name};
  Instance object;
  for (const lists::PropertyView& each : all_) {
    type.members.push_back({decode_text(each.name), type_of_format(each.format),
                            type.members.size() < writable_count_ ? Origin::Common : Origin::Read});
    object.values.push_back(decode_value(each.data, type.members.back().type));
  }
  object.type = make_class(std::move(type));
  return object;
}

void set_common(const Handle& handle, const NamedValues& values) {
  set_properties(handle, CLCTL_GET_COMMON_PROPERTIES, CLCTL_SET_COMMON_PROPERTIES, values);
}

void set_private(const Handle& handle, const NamedValues& values) {
  set_properties(handle, CLCTL_GET_PRIVATE_PROPERTIES, CLCTL_SET_PRIVATE_PROPERTIES, values);
}

}  // namespace clus::cim
