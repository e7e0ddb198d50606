#include "page.hpp"

#include <cstddef>

namespace clusctl::ui {
namespace {

struct EmbeddedFile {
  const char* path;
  const unsigned char* bytes;
  std::size_t size;
};

#include "page_files.inc"

const char* media_type(std::string_view path) {
  if (path.ends_with(".js")) return "text/javascript; charset=utf-8";
  if (path.ends_with(".css")) return "text/css; charset=utf-8";
  return path.ends_with(".svg") ? "image/svg+xml" : "text/html; charset=utf-8";
}

}  // namespace

std::optional<PageFile> page_file(std::string_view path) {
  if (path == "/") path = "/index.html";
  for (const EmbeddedFile& file : kPageFiles)
    if (path == file.path) return PageFile{{reinterpret_cast<const char*>(file.bytes), file.size}, media_type(path)};
  return std::nullopt;
}

}  // namespace clusctl::ui
