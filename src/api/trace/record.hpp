#pragma once
// One line of the trace, as docs/reference/test-interface.md describes its JSON. The text form is made from it.
#include <chrono>
#include <nlohmann/json.hpp>
#include <string>

namespace clus::api::trace {

using Json = nlohmann::ordered_json;

unsigned long thread_id();

// Returns a time of the system as the clock of the state folder shows it.
std::string time_in_record(std::chrono::system_clock::time_point moment);

// Returns a record that has the time, the process and the thread.
Json new_record();

// Each with its line feed.
std::string as_json_line(const Json& record);
std::string as_text_line(const Json& record);

}  // namespace clus::api::trace
