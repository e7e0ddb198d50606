#include "api/trace/record.hpp"

#if defined(_WIN32)
#include <windows.h>
#else
#include <sys/syscall.h>
#include <unistd.h>
#endif

#include <chrono>

#include "base/format.hpp"
#include "base/log_stamp.hpp"
#include "base/log_system.hpp"
#include "base/text.hpp"

namespace clus::api::trace {

unsigned long thread_id() {
#if defined(_WIN32)
  return GetCurrentThreadId();
#else
  return static_cast<unsigned long>(syscall(SYS_gettid));
#endif
}

std::string time_in_record(std::chrono::system_clock::time_point moment) {
  using namespace std::chrono;
  const auto now = floor<microseconds>(moment) + milliseconds(log::clock_offset_ms());
  return utc_text(now.time_since_epoch().count(), "%FT%T", 6) + 'Z';
}

namespace {

std::string string_at(const Json& object, const char* key) { return object.at(key).get<std::string>(); }

bool has_bits(std::string_view name) {
  for (const char* part : {"lags", "Access", "Desired", "Filter", "Options", "Information", "Code", "Key", "Version"})
    if (name.find(part) != std::string_view::npos) return !name.ends_with("Count") && !name.starts_with("lpc");
  return false;
}

std::string shown_handle(const Json& handle) {
  if (!handle.contains("handle")) return "invalid handle";
  return (handle.contains("closed") ? "closed " : "") + string_at(handle, "kind") + "#" + handle.at("handle").dump() +
         (handle.contains("name") ? " " + as_c_string(string_at(handle, "name")) : "");
}

std::string shown_members(const Json& object);

std::string shown(const Json& value, std::string_view name = {}) {  // NOLINT(misc-no-recursion): three levels at most
  if (value.is_null()) return "NULL";
  if (value.is_boolean()) return value.get<bool>() ? "TRUE" : "FALSE";
  if (value.is_string()) return as_c_string(value.get<std::string>());
  if (value.is_number())
    return has_bits(name) && value != 0 ? "0x" + hex_digits(value.get<std::uint64_t>()) : value.dump();
  if (value.is_array()) return "[" + shown_members(value) + "]";
  if (value.empty()) return "...";
  if (value.contains("kind")) return shown_handle(value);
  if (value.contains("constant")) return string_at(value, "constant");
  if (value.contains("value")) return shown(value.at("value"), name);
  return "{" + shown_members(value) + "}";
}

std::string shown_members(const Json& object) {  // NOLINT(misc-no-recursion)
  std::vector<std::string> texts;
  for (const auto& member : object.items())
    texts.push_back(object.is_array() ? shown(member.value())
                                      : member.key() + "=" + shown(member.value(), member.key()));
  return joined(texts, ", ");
}

std::string shown_error(const Json& error) {
  return error.at("value").dump() + (error.contains("constant") ? " " + string_at(error, "constant") : "");
}

std::string shown_call(const Json& record) {
  std::string text = string_at(record, "function") + "(" + shown_members(record.at("arguments")) + ") = ";
  if (!record.contains("error")) {
    text += shown(record.at("result"));
  } else if (record.at("result") == record.at("error").at("value")) {
    text += shown_error(record.at("error"));
  } else {
    text += shown(record.at("result")) + ", error " + shown_error(record.at("error"));
  }
  if (record.contains("outputs")) text += " -> " + shown_members(record.at("outputs"));
  text += " <" + record.at("microseconds").dump() + " us>";
  return record.contains("cause") ? text + " " + printable(string_at(record, "cause")) : text;
}

}  // namespace

Json new_record() {
  return {{"time", time_in_record(std::chrono::system_clock::now())},
          {"process", log::system::process_id()},
          {"thread", thread_id()}};
}

std::string as_json_line(const Json& record) {
  return record.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string as_text_line(const Json& record) {
  const std::string head =
      string_at(record, "time") + " [" + record.at("process").dump() + "/" + record.at("thread").dump() + "] ";
  if (record.contains("function")) return head + shown_call(record) + "\n";
  return head + "leaked: " + shown(record.at("never_closed")) + ", from " + string_at(record, "opened_by") + "\n";
}

}  // namespace clus::api::trace
