#include "api/trace/described_call.hpp"

#include <algorithm>
#include <cstring>

#include "api/cluster/create_config.hpp"
#include "api/trace/names.hpp"
#include "base/error_names.hpp"
#include "base/secrets.hpp"
#include "base/text.hpp"
#include "clusapi.h"
#include "property_list/property_list.hpp"

namespace clus::api::trace {
namespace {

constexpr std::size_t kShownCharacters = 512, kShownItems = 64;
constexpr Word kReadBytes = 1 << 20;  // larger property or name lists are not shown

template <class T>
const T* pointer_in(Word word) {
  return reinterpret_cast<const T*>(static_cast<std::uintptr_t>(word));
}

template <class T>
T value_at(Word address) {
  T value{};
  std::memcpy(&value, pointer_in<void>(address), sizeof value);
  return value;
}

bool has_part(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool is_handle_type(std::string_view type) { return type.starts_with('H') && type != "HRESULT"; }
bool is_handle(const Parameter& parameter) { return is_handle_type(parameter.type) && !parameter.is_pointer; }
bool is_text_type(std::string_view type) { return type == "LPCWSTR" || type == "PCWSTR"; }
bool is_address(const Parameter& parameter) {
  return parameter.is_pointer || parameter.type.starts_with('P') || parameter.type.starts_with("LP");
}

Json not_shown(Word address) { return address != 0 ? Json::object() : Json(); }

// Reads a UTF-16 string up to its terminator, but at most `length` code units.
std::u16string units_at(const void* address, std::size_t length) {
  std::u16string text;
  for (const auto* at = static_cast<const char*>(address); text.size() < length; at += sizeof(char16_t)) {
    char16_t unit = 0;
    std::memcpy(&unit, at, sizeof unit);
    if (unit == 0) break;
    text += unit;
  }
  return text;
}

std::string shortened(std::u16string_view text) {
  return to_utf8_lossy(text.substr(0, kShownCharacters)) + (text.size() > kShownCharacters ? "..." : "");
}

Json shown_text(const void* address, std::size_t length = SIZE_MAX) {
  return address ? Json(shortened(units_at(address, std::min(length, kShownCharacters + 1)))) : Json();
}

// Formats a buffer of consecutive strings, whose last terminator may be missing.
Json shown_texts(const void* address, Word bytes) {
  if (bytes > kReadBytes) return Json::object();
  const auto texts = property_list::texts_in({static_cast<const char*>(address), static_cast<std::size_t>(bytes)});
  if (texts.size() > kShownItems) return Json::object();
  Json all = Json::array();
  for (const auto& text : texts) all.push_back(shortened(text));
  return all;
}

Json shown_filter(const NOTIFY_FILTER_AND_TYPE& filter) {
  return {{"dwObjectType", filter.dwObjectType}, {"FilterFlags", filter.FilterFlags}};
}

template <class Item>
Json name_of_item(Word address) {
  return {{"lpszName", shown_text(value_at<Item>(address).lpszName)}};
}

Json with_constant(std::int64_t value, std::string_view constant) {
  return constant.empty() ? Json{{"value", value}} : Json{{"value", value}, {"constant", constant}};
}

// Formats an array argument for the trace. Skips an array of more than kShownItems items, because so large a count may
// be wrong, and reading could overrun the array.
template <class Item>
Json shown_items(const void* items, Word count, const Item& item) {
  if (!items || count > kShownItems) return not_shown(reinterpret_cast<std::uintptr_t>(items));
  Json all = Json::array();
  for (std::size_t i = 0; i < count; ++i) all.push_back(item(i));
  return all;
}

// Formats the members that all versions of CREATE_CLUSTER_CONFIG share. Skips pointers that CreateCluster would not
// follow, because they may be invalid.
Json shown_config(const CREATE_CLUSTER_CONFIG& config) {
  Json shown{{"dwVersion", config.dwVersion}};
  if (!is_known_config_version(config.dwVersion)) return shown;
  shown["lpszClusterName"] = shown_text(config.lpszClusterName);
  if (config.fEmptyCluster != 0) {
    shown["fEmptyCluster"] = true;
    return shown;
  }
  const auto node = [&](std::size_t i) { return shown_text(config.ppszNodeNames[i]); };
  const auto address = [&](std::size_t i) { return shown_text(config.pIpEntries[i].lpszIpAddress); };
  shown["ppszNodeNames"] = shown_items(config.ppszNodeNames, config.cNodes, node);
  shown["pIpEntries"] = shown_items(config.pIpEntries, config.cIpEntries, address);
  return shown;
}

}  // namespace

DescribedCall::DescribedCall(std::string_view prototype, std::span<const Word> arguments, SeenHandles& handles)
    : prototype_(read_prototype(prototype)), words_(arguments), handles_(handles), capacities_(arguments.size()) {
  Json shown = Json::object();
  for (std::size_t i = 0; i < words_.size(); ++i) shown[std::string(prototype_.parameters[i].name)] = argument(i);
  record_["function"] = prototype_.name;
  record_["arguments"] = std::move(shown);
}

Json DescribedCall::argument(std::size_t index) {
  const Parameter& parameter = prototype_.parameters[index];
  const Word word = words_[index];
  if (is_handle(parameter)) return handles_.describe(word, prototype_.name);
  if (parameter.name.ends_with("List") && is_handle_type(parameter.type)) return list(index);
  if (parameter.name == "ppszNodeNames") return list(index);
  if (parameter.name == "dwControlCode")
    return with_constant(static_cast<DWORD>(word), name_of_control_code(static_cast<DWORD>(word)));
  if (parameter.type == "BOOL") return word != 0;
  if (parameter.type == "GUID") return not_shown(word);
  if (parameter.type == "NOTIFY_FILTER_AND_TYPE") {
    const auto* filters = pointer_in<NOTIFY_FILTER_AND_TYPE>(word);
    const auto filter = [&](std::size_t i) { return shown_filter(filters[i]); };
    return parameter.is_pointer ? shown_items(filters, words_[index + 1], filter) : filter(0);
  }
  if (!is_address(parameter)) return word;
  if (word == 0) return nullptr;
  if (parameter.name.ends_with("Properties")) return shown_texts(pointer_in<void>(word), words_[index + 1]);
  if (is_text_type(parameter.type) && !has_part(parameter.name, "Password")) return shown_text(pointer_in<void>(word));
  if (parameter.type == "PCREATE_CLUSTER_CONFIG") return shown_config(*pointer_in<CREATE_CLUSTER_CONFIG>(word));
  if (parameter.name == "lpInBuffer") return input_buffer(index);
  if (parameter.type == "LPWSTR" && words_[index + 1] != 0) capacities_[index] = value_at<DWORD>(words_[index + 1]);
  if (index > 0 && prototype_.parameters[index - 1].type == "LPWSTR" && words_[index - 1] != 0)
    return capacities_[index - 1];
  return not_shown(word);
}

// Formats the array of strings or handles at `index`. The preceding parameter is the count.
Json DescribedCall::list(std::size_t index) {
  const auto* items = pointer_in<const void*>(words_[index]);
  const bool has_texts = is_text_type(prototype_.parameters[index].type);
  return shown_items(items, words_[index - 1], [&](std::size_t i) {
    return has_texts ? shown_text(items[i])
                     : handles_.describe(reinterpret_cast<std::uintptr_t>(items[i]), prototype_.name);
  });
}

// Formats a control code's input buffer as its property names, and remembers secret values so that they can be
// redacted. The parameter after `index` is the buffer's size.
Json DescribedCall::input_buffer(std::size_t index) {
  const Word bytes = words_[index + 1];
  if (bytes == 0 || bytes > kReadBytes) return Json::object();
  const auto properties =
      property_list::read_any_property_list({pointer_in<char>(words_[index]), static_cast<std::size_t>(bytes)});
  if (!properties || properties->empty()) return Json::object();
  Json names = Json::array();
  for (const auto& property : *properties) {
    if (names.size() <= kShownItems) names.push_back(names.size() < kShownItems ? Json(property.name) : Json::object());
    if (!names_a_secret(property.name)) continue;
    for (const auto& value : property.values)
      secrets_.push_back(printable(to_utf8_lossy(property_list::text_in(value.data))));
  }
  return {{"properties", names}};
}

// Formats an output parameter, or returns null if there is nothing to show. After a failed call only sizes are read,
// because other outputs may be unwritten.
Json DescribedCall::output(std::size_t index, bool has_succeeded) {
  const Parameter& parameter = prototype_.parameters[index];
  const Word word = words_[index];
  if (word == 0) return nullptr;
  const std::string_view name = parameter.name;
  if (parameter.type == "LPDWORD" || (parameter.type == "DWORD" && parameter.is_pointer)) {
    const bool is_size =
        name.starts_with("lpc") || has_part(name, "Size") || has_part(name, "Bytes") || name == "cbItem";
    return has_succeeded || is_size ? Json(value_at<DWORD>(word)) : Json();
  }
  if (!has_succeeded) return nullptr;
  if (parameter.type == "DWORD_PTR" && parameter.is_pointer) return value_at<DWORD_PTR>(word);
  if (parameter.type == "PNOTIFY_FILTER_AND_TYPE") return shown_filter(value_at<NOTIFY_FILTER_AND_TYPE>(word));
  if (parameter.type == "PCLUSTER_ENUM_ITEM") return name_of_item<CLUSTER_ENUM_ITEM>(word);
  if (parameter.type == "PCLUSTER_GROUP_ENUM_ITEM") return name_of_item<CLUSTER_GROUP_ENUM_ITEM>(word);
  if (parameter.type == "PCLUSTER_RESOURCE_ENUM_ITEM") return name_of_item<CLUSTER_RESOURCE_ENUM_ITEM>(word);
  if (name.starts_with("ph") || name.starts_with("pH")) {
    if (parameter.type != "HRESULT") return handles_.describe(value_at<std::uintptr_t>(word), prototype_.name, place_);
  } else if (parameter.type == "LPWSTR" && name != "lpmszInterfaceNameList" && words_[index + 1] != 0) {
    const auto length = value_at<DWORD>(words_[index + 1]);
    if (length < capacities_[index]) return shown_text(pointer_in<void>(word), length);
  }
  return nullptr;
}

std::uint32_t DescribedCall::error_of(Word result, std::uint32_t last_error) const {
  const std::string_view type = prototype_.result;
  if (type == "DWORD" || type == "LONG") return has_part(prototype_.name, "EnumCount") ? 0 : static_cast<DWORD>(result);
  if (type.ends_with("_STATE")) return static_cast<std::int32_t>(result) == -1 ? last_error : 0;
  if (is_handle_type(type)) return result == 0 || result == UINTPTR_MAX ? last_error : 0;
  return type == "BOOL" && result == 0 ? last_error : 0;
}

Json DescribedCall::shown_result(Word result) {
  const std::string_view type = prototype_.result;
  if (is_handle_type(type)) return handles_.describe(result, prototype_.name, place_);
  if (type.ends_with("_STATE"))
    return with_constant(static_cast<std::int32_t>(result), name_of_state(type, static_cast<DWORD>(result)));
  if (type == "BOOL") return result != 0;
  return type.starts_with('P') ? not_shown(result) : Json(result);
}

std::string DescribedCall::without_secrets(std::string text) const {
  constexpr std::size_t kQuotedPrefix = 4;  // match secrets by prefix: an error text may quote just their start
  for (const std::string& secret : secrets_)
    if (secret.size() >= kQuotedPrefix && has_part(text, std::string_view(secret).substr(0, kQuotedPrefix)))
      return "The cause is omitted, because it may contain a secret.";
  return text;
}

Json DescribedCall::finish(Word result, std::uint32_t last_error, std::string_view cause, const Json& place) {
  place_ = place;
  const std::uint32_t error = error_of(result, last_error);
  record_["result"] = shown_result(result);
  if (error != 0) record_["error"] = with_constant(error, name_of_error(error));
  Json outputs = Json::object();
  for (std::size_t i = 0; i < words_.size(); ++i) {
    if (is_handle(prototype_.parameters[i])) handles_.look_again(words_[i]);
    if (error != 0 && error != ERROR_MORE_DATA) continue;
    Json shown = output(i, error == 0);
    if (!shown.is_null()) outputs[std::string(prototype_.parameters[i].name)] = std::move(shown);
  }
  // ClusapiGetErrorCause returns an earlier call's error text. Omit that text, which the trace already has.
  const bool returns_cause = prototype_.name == "ClusapiGetErrorCause";
  if (returns_cause) outputs.erase("lpszCause");
  if (!outputs.empty()) record_["outputs"] = std::move(outputs);
  if (error != 0 && !cause.empty() && !returns_cause) record_["cause"] = without_secrets(std::string(cause));
  return std::move(record_);
}

}  // namespace clus::api::trace
