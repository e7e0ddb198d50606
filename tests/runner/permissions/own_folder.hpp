#pragma once
// A folder that only this user can change, and that goes with its test.
#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

namespace clus::runner {

class OwnFolder {
 public:
  OwnFolder() {
    std::string name = "/tmp/clusapi-permissions-XXXXXX";
    if (::mkdtemp(name.data()) == nullptr) std::abort();
    path_ = name;
  }
  ~OwnFolder() { remove_all(path_); }
  OwnFolder(const OwnFolder&) = delete;
  OwnFolder& operator=(const OwnFolder&) = delete;

  std::string operator/(const std::string& name) const { return path_ / name; }

  std::string file(const std::string& name, const std::string& text = {}, mode_t mode = 0755) const {
    std::ofstream(path_ / name) << text;
    ::chmod((path_ / name).c_str(), mode);
    return path_ / name;
  }

  std::string folder(const std::string& name, mode_t mode = 0755) const {
    create_directory(path_ / name);
    ::chmod((path_ / name).c_str(), mode);
    return path_ / name;
  }

 private:
  std::filesystem::path path_;
};

}  // namespace clus::runner
