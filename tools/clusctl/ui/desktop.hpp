#pragma once
// The platform-specific functions of `clusctl ui`: opening a browser, and waiting for Ctrl+C.
#include <string>

namespace clusctl::ui {

// Opens a URL in the user's browser, if any, through a private HTML redirect file, because other users could read the
// secret URL on a command line. Returns the file's path, or an empty string.
std::string open_browser(const std::string& address);
void remove_signpost(const std::string& path);

inline std::string signpost_to(const std::string& address) {
  return R"(<!DOCTYPE html><title>clusctl</title><meta http-equiv="refresh" content="0;url=)" + address + "\">\n";
}

// Redirects standard output to the null device.
void discard_output();

// Makes Ctrl+C and similar signals end the current or next wait_for_interrupt(), instead of the process.
void catch_interrupt();
void wait_for_interrupt();

}  // namespace clusctl::ui
