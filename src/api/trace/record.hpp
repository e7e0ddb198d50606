#pragma once
// Formats trace records. docs/reference/test-interface.md describes their JSON, from which the text form is derived.
#include <chrono>
#include <nlohmann/json.hpp>
#include <string>

namespace clus::api::trace {

using Json = nlohmann::ordered_json;

unsigned long thread_id();

// Formats a system time as ISO 8601, shifted by the offset of the simulated clock.
std::string time_in_record(std::chrono::system_clock::time_point moment);

// Returns a new trace record with the current time, process ID and thread ID.
Json new_record();

// Format a trace record as one line of JSON or text, including the line feed.
std::string as_json_line(const Json& record);
std::string as_text_line(const Json& record);

}  // namespace clus::api::trace
