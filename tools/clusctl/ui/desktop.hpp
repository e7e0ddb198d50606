#pragma once
// What `ui` asks of the system.
#include <string>

namespace clusctl::ui {

// Shows an address in the user's browser, if there is one. Other users can read command lines. So the browser is given a
// *signpost*: a file that only this user can read, and that leads to the address. Returns its path; empty: there is none.
std::string open_browser(const std::string& address);
void remove_signpost(const std::string& path);

inline std::string signpost_to(const std::string& address) {
  return R"(<!DOCTYPE html><title>clusctl</title><meta http-equiv="refresh" content="0;url=)" + address + "\">\n";
}

// Nothing more is written to standard output.
void discard_output();

// Ctrl+C and its like no longer end the program. They end the wait, also if they came before it.
void catch_interrupt();
void wait_for_interrupt();

}  // namespace clusctl::ui
