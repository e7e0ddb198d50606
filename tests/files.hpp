#pragma once
// Files for one test.
#include <filesystem>
#include <fstream>
#include <random>
#include <string>
#include <string_view>

#include "../include/clusapi/remove_tree.hpp"

namespace clus::test {

inline std::string utf8(const std::filesystem::path& path) {
  const std::u8string text = path.u8string();
  return {text.begin(), text.end()};
}

// An empty folder of its own, gone at the end.
class Folder {
 public:
  Folder() {
    std::random_device random;
    path_ = std::filesystem::temp_directory_path() / ("clus-test-" + std::to_string(random()));
    std::filesystem::create_directories(path_);
  }
  ~Folder() { clusapi::detail::RemoveTree(path_); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  std::filesystem::path operator/(std::string_view name) const { return path_ / name; }
  const std::filesystem::path& path() const { return path_; }

  std::string write(std::string_view name, std::string_view text) const {
    std::ofstream(path_ / name, std::ios::binary).write(text.data(), static_cast<std::streamsize>(text.size()));
    return utf8(path_ / name);
  }

 private:
  std::filesystem::path path_;
};

}  // namespace clus::test
