#include "properties.hpp"

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <optional>

#include "failure.hpp"
#include "key_values.h"
#include "suggest.hpp"

namespace clusctl {

// ---- sending control codes ------------------------------------------------------------------------------------------

Target::Target(HCLUSTER cluster, Kind kind, const std::string& name) : cluster_(cluster), kind_(kind) {
  switch (kind) {
    case Kind::Cluster:
      break;
    case Kind::Node:
      node_ = open_node(cluster, name);
      break;
    case Kind::Group:
      group_ = open_group(cluster, name);
      break;
    case Kind::Resource:
      resource_ = open_resource(cluster, name);
      break;
    case Kind::Type:
      type_ = wide(name);
      if (const DWORD result = control(CLCTL_UNKNOWN, nullptr, 0, nullptr, 0, nullptr)) {
        fail_to_open(failure(result), cluster, kind, name);
      }
      break;
    case Kind::Network:
      network_ = open_network(cluster, name);
      break;
    case Kind::Interface:
      interface_ = open_interface(cluster, name);
      break;
  }
}

DWORD Target::control(DWORD code, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_told) const {
  code |= info(kind_).controlled << CLUSCTL_OBJECT_SHIFT;
  switch (kind_) {
    case Kind::Cluster:
      return ClusterControl(cluster_, nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Node:
      return ClusterNodeControl(node_.get(), nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Group:
      return ClusterGroupControl(group_.get(), nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Resource:
      return ClusterResourceControl(resource_.get(), nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Type:
      return ClusterResourceTypeControl(cluster_, type_.c_str(), nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Network:
      return ClusterNetworkControl(network_.get(), nullptr, code, in, cb_in, out, cb_out, cb_told);
    case Kind::Interface:
      return ClusterNetInterfaceControl(interface_.get(), nullptr, code, in, cb_in, out, cb_out, cb_told);
  }
  return ERROR_INVALID_FUNCTION;
}

std::string Target::text(DWORD code) const {
  std::vector<WCHAR> text(256);
  DWORD cb = 0, result = ERROR_SUCCESS;
  do {
    if (result == ERROR_MORE_DATA) text.resize(cb / sizeof(WCHAR) + 1);
    result = control(code, nullptr, 0, text.data(), static_cast<DWORD>(text.size() * sizeof(WCHAR)), &cb);
  } while (result == ERROR_MORE_DATA);
  check(result);
  return narrow(text.data());
}

// ---- reading --------------------------------------------------------------------------------------------------------

namespace {

constexpr std::size_t padded(std::size_t cb) { return (cb + 3) / 4 * 4; }

// The parts of a property list one after the other: each is a syntax, a size and so many bytes; a mark is a syntax alone.
class Parts {
 public:
  Parts(const void* list, std::size_t cb) : at_(static_cast<const BYTE*>(list)), end_(at_ + cb) {}

  bool next(DWORD& syntax, std::vector<BYTE>& data) {
    DWORD cb = 0;
    data.clear();
    if (!take(syntax)) return false;
    if (syntax == CLUSPROP_SYNTAX_ENDMARK) return true;
    if (!take(cb) || static_cast<std::size_t>(end_ - at_) < cb) return false;
    data.assign(at_, at_ + cb);
    at_ += std::min(padded(cb), static_cast<std::size_t>(end_ - at_));
    return true;
  }

  bool take(DWORD& number) {
    if (static_cast<std::size_t>(end_ - at_) < sizeof number) return false;
    std::memcpy(&number, at_, sizeof number);
    at_ += sizeof number;
    return true;
  }

 private:
  const BYTE *at_, *end_;
};

// UTF-16 text without the terminators at its end.
Wide text_in(const std::vector<BYTE>& data) {
  Wide text(data.size() / sizeof(WCHAR), 0);
  std::memcpy(text.data(), data.data(), text.size() * sizeof(WCHAR));
  while (!text.empty() && text.back() == 0) text.pop_back();
  return text;
}

template <class Number>
Number number_in(const std::vector<BYTE>& data) {
  Number number{};
  std::memcpy(&number, data.data(), std::min(data.size(), sizeof number));
  return number;
}

// Somebody may make the list longer between two tries.
void append(std::vector<Property>& all, const Target& target, DWORD code, bool read_only) {
  std::vector<BYTE> list(4096);
  DWORD cb = 0, result = ERROR_SUCCESS;
  do {
    if (result == ERROR_MORE_DATA) list.resize(cb);
    result = target.control(code, nullptr, 0, list.data(), static_cast<DWORD>(list.size()), &cb);
  } while (result == ERROR_MORE_DATA);
  check(result);
  auto found = decode_properties(list.data(), cb, read_only);
  std::move(found.begin(), found.end(), std::back_inserter(all));
}

// The type of the registry whose data look the same.
DWORD registry_type(WORD format) {
  switch (format) {
    case CLUSPROP_FORMAT_DWORD:
      return REG_DWORD;
    case CLUSPROP_FORMAT_ULARGE_INTEGER:
      return REG_QWORD;
    case CLUSPROP_FORMAT_SZ:
    case CLUSPROP_FORMAT_EXPAND_SZ:
    case CLUSPROP_FORMAT_EXPANDED_SZ:
      return REG_SZ;
    case CLUSPROP_FORMAT_MULTI_SZ:
      return REG_MULTI_SZ;
    default:
      return REG_BINARY;
  }
}

Json texts_in(const std::vector<BYTE>& data) {
  Json texts = Json::array();
  const Wide all = text_in(data);
  for (std::size_t at = 0; at < all.size(); at += std::char_traits<WCHAR>::length(all.c_str() + at) + 1) {
    texts.push_back(narrow(all.c_str() + at));
  }
  return texts;
}

std::string hexadecimal(const std::vector<BYTE>& data) {
  constexpr char kDigits[] = "0123456789abcdef";
  std::string text;
  for (const BYTE byte : data) text += {kDigits[byte >> 4], kDigits[byte & 15]};
  return text;
}

}  // namespace

std::vector<Property> decode_properties(const void* list, std::size_t cb, bool read_only) {
  std::vector<Property> properties;
  if (!list) return properties;
  Parts parts(list, cb);
  DWORD count = 0, syntax = 0;
  std::vector<BYTE> data;
  parts.take(count);
  while (properties.size() <= count && parts.next(syntax, data)) {
    if (syntax == CLUSPROP_SYNTAX_NAME) {
      properties.push_back({narrow(text_in(data).c_str()), 0, read_only, {}});
    } else if (syntax != CLUSPROP_SYNTAX_ENDMARK && !properties.empty()) {
      properties.back().format = static_cast<WORD>(syntax & 0xFFFF);
      properties.back().data = data;
    }
  }
  return properties;
}

std::vector<Property> read_properties(const Target& target, Which which) {
  std::vector<Property> all;
  const bool common = which == Which::Common;
  append(all, target, common ? CLCTL_GET_COMMON_PROPERTIES : CLCTL_GET_PRIVATE_PROPERTIES, false);
  append(all, target, common ? CLCTL_GET_RO_COMMON_PROPERTIES : CLCTL_GET_RO_PRIVATE_PROPERTIES, true);
  return all;
}

Json value_of(const Property& property) {
  switch (property.format) {
    case CLUSPROP_FORMAT_WORD:
      return number_in<WORD>(property.data);
    case CLUSPROP_FORMAT_DWORD:
      return number_in<DWORD>(property.data);
    case CLUSPROP_FORMAT_LONG:
      return number_in<LONG>(property.data);
    case CLUSPROP_FORMAT_ULARGE_INTEGER:
    case CLUSPROP_FORMAT_FILETIME:
      return number_in<ULONGLONG>(property.data);
    case CLUSPROP_FORMAT_LARGE_INTEGER:
      return number_in<LONGLONG>(property.data);
    case CLUSPROP_FORMAT_SZ:
    case CLUSPROP_FORMAT_EXPAND_SZ:
    case CLUSPROP_FORMAT_EXPANDED_SZ:
      return narrow(text_in(property.data).c_str());
    case CLUSPROP_FORMAT_MULTI_SZ:
      return texts_in(property.data);
    default:
      return hexadecimal(property.data);
  }
}

std::string text_of(const Property& property) {
  const Json value = value_of(property);
  if (value.is_number()) return value.dump();
  const DWORD type = registry_type(property.format);
  char* text = value_text(type, property.data.data(), static_cast<DWORD>(property.data.size()));
  std::string result(text);
  std::free(text);
  return result;
}

// ---- setting --------------------------------------------------------------------------------------------------------

namespace {

struct Assignment {
  std::string name, value;
};

Assignment read_assignment(const std::string& word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string::npos || equals == 0) throw WrongUsage{"\"" + word + "\" is not NAME=VALUE", {}};
  return {word.substr(0, equals), word.substr(equals + 1)};
}

template <class Number>
bool append_number(const std::string& text, std::vector<BYTE>& data) {
  Number number{};
  const bool hex = text.starts_with("0x") || text.starts_with("0X");
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + (hex ? 2 : 0), end, number, hex ? 16 : 10);
  if (read.ec != std::errc() || read.ptr != end) return false;
  data.resize(sizeof number);
  std::memcpy(data.data(), &number, sizeof number);
  return true;
}

void append_text(const std::string& text, std::vector<BYTE>& data) {
  const Wide converted = wide(text);
  const auto* bytes = reinterpret_cast<const BYTE*>(converted.c_str());
  data.insert(data.end(), bytes, bytes + (converted.size() + 1) * sizeof(WCHAR));
}

// A JSON array of texts, or one text.
bool append_texts(const std::string& text, std::vector<BYTE>& data) {
  if (text.starts_with('[')) {
    const Json texts = Json::parse(text, nullptr, false);
    if (!texts.is_array()) return false;
    for (const auto& each : texts) {
      if (!each.is_string()) return false;
      append_text(each.get<std::string>(), data);
    }
  } else if (!text.empty()) {
    append_text(text, data);
  }
  data.insert(data.end(), sizeof(WCHAR), 0);
  return true;
}

bool append_bytes(std::string text, std::vector<BYTE>& data) {
  std::erase(text, ' ');
  if (text.size() % 2 != 0) return false;
  for (std::size_t i = 0; i < text.size(); i += 2) {
    BYTE byte = 0;
    const auto read = std::from_chars(&text[i], &text[i] + 2, byte, 16);
    if (read.ec != std::errc() || read.ptr != &text[i] + 2) return false;
    data.push_back(byte);
  }
  return true;
}

bool encode(const std::string& text, WORD format, std::vector<BYTE>& data) {
  switch (format) {
    case CLUSPROP_FORMAT_WORD:
      return append_number<WORD>(text, data);
    case CLUSPROP_FORMAT_DWORD:
      return append_number<DWORD>(text, data);
    case CLUSPROP_FORMAT_LONG:
      return append_number<LONG>(text, data);
    case CLUSPROP_FORMAT_ULARGE_INTEGER:
    case CLUSPROP_FORMAT_FILETIME:
      return append_number<ULONGLONG>(text, data);
    case CLUSPROP_FORMAT_LARGE_INTEGER:
      return append_number<LONGLONG>(text, data);
    case CLUSPROP_FORMAT_SZ:
    case CLUSPROP_FORMAT_EXPAND_SZ:
    case CLUSPROP_FORMAT_EXPANDED_SZ:
      append_text(text, data);
      return true;
    case CLUSPROP_FORMAT_MULTI_SZ:
      return append_texts(text, data);
    default:
      return append_bytes(text, data);
  }
}

const char* what_it_takes(WORD format) {
  switch (format) {
    case CLUSPROP_FORMAT_MULTI_SZ:
      return "a text, or several as a JSON array";
    case CLUSPROP_FORMAT_BINARY:
    case CLUSPROP_FORMAT_SECURITY_DESCRIPTOR:
      return "bytes as hexadecimal digits";
    default:
      return "a number";
  }
}

WORD format_for(const Assignment& wanted, Which which, const std::vector<Property>& present) {
  const auto found = std::find_if(present.begin(), present.end(),
                                  [&](const Property& each) { return same_name(each.name, wanted.name); });
  if (found != present.end() && found->read_only) throw Failure{kFailed, found->name + " cannot be set.", {}};
  if (found != present.end()) return found->format;
  if (which == Which::Common) {
    std::vector<std::string> names;
    for (const auto& each : present) {
      if (!each.read_only) names.push_back(each.name);
    }
    throw Failure{kFailed, "There is no common property \"" + wanted.name + "\"" + did_you_mean(wanted.name, names),
                  "A private property is set with --private."};
  }
  std::vector<BYTE> ignored;
  const std::string& text = wanted.value;
  const bool has_leading_zero =
      text.size() > 1 && text[0] == '0' && text[1] != 'x' && text[1] != 'X';  // a number loses it
  return !has_leading_zero && append_number<DWORD>(text, ignored) ? CLUSPROP_FORMAT_DWORD : CLUSPROP_FORMAT_SZ;
}

void append_part(std::vector<BYTE>& list, DWORD syntax, const std::vector<BYTE>& data) {
  const DWORD head[] = {syntax, static_cast<DWORD>(data.size())};
  const auto* bytes = reinterpret_cast<const BYTE*>(head);
  list.insert(list.end(), bytes, bytes + sizeof head);
  list.insert(list.end(), data.begin(), data.end());
  list.resize(padded(list.size()));
}

}  // namespace

bool set_properties(const Target& target, Which which, const std::vector<std::string>& words) {
  const std::vector<Property> present = read_properties(target, which);
  std::vector<BYTE> list(sizeof(DWORD));
  const auto count = static_cast<DWORD>(words.size());
  std::memcpy(list.data(), &count, sizeof count);
  for (const auto& word : words) {
    const Assignment wanted = read_assignment(word);
    const WORD format = format_for(wanted, which, present);
    std::vector<BYTE> name, value;
    append_text(wanted.name, name);
    if (!encode(wanted.value, format, value)) {
      throw Failure{kFailed, wanted.name + " takes " + what_it_takes(format) + ", not \"" + wanted.value + "\".", {}};
    }
    append_part(list, CLUSPROP_SYNTAX_NAME, name);
    append_part(list, CLUSPROP_SYNTAX_VALUE(CLUSPROP_TYPE_LIST_VALUE, format), value);
    list.insert(list.end(), sizeof(DWORD), 0);  // CLUSPROP_SYNTAX_ENDMARK
  }
  const DWORD code = which == Which::Common ? CLCTL_SET_COMMON_PROPERTIES : CLCTL_SET_PRIVATE_PROPERTIES;
  const DWORD result = target.control(code, list.data(), static_cast<DWORD>(list.size()), nullptr, 0, nullptr);
  if (result == ERROR_RESOURCE_PROPERTIES_STORED) return false;
  check(result);
  return true;
}

}  // namespace clusctl
