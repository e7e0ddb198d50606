#pragma once
// The web UI's HTML, CSS and JavaScript files, which are embedded in the executable.
#include <optional>
#include <string>
#include <string_view>

namespace clusctl::ui {

struct PageFile {
  std::string content;
  const char* type = nullptr;
};

// Returns the embedded file for a URL path such as "/" or "/main.js", or nothing if there is none.
std::optional<PageFile> page_file(std::string_view path);

}  // namespace clusctl::ui
