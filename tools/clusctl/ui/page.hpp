#pragma once
// The files of the page, which are built into the program.
#include <optional>
#include <string>
#include <string_view>

namespace clusctl::ui {

struct PageFile {
  std::string content;
  const char* type = nullptr;
};

// Returns the file that a path such as "/" or "/main.js" names.
std::optional<PageFile> page_file(std::string_view path);

}  // namespace clusctl::ui
