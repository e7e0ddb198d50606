#pragma once
// The program of neighbour.cpp, with the library of a release or with today's.
#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "../child.hpp"

namespace clus::old_version {

inline std::string folder_of(const std::string& release) { return CLUS_OLD_LIBRARIES "/" + release + "/bin"; }
inline bool is_built(const std::string& release) {
  return std::filesystem::exists(folder_of(release) + "/libclusapi.so");
}

class Program : public test::Child {
 public:
  // An empty release means today's library.
  Program(const std::string& release, const std::string& state, const std::string& name)
      : Child(command(release, state, name)) {
    EXPECT_EQ(ask("library").starts_with(folder_of(release)), !release.empty());
  }

 private:
  static std::vector<std::string> command(const std::string& release, const std::string& state,
                                          const std::string& name) {
    std::vector<std::string> words = {CLUS_NEIGHBOUR, state, name};
    if (!release.empty()) words.insert(words.begin(), {"env", "LD_LIBRARY_PATH=" + folder_of(release)});
    return words;
  }
};

}  // namespace clus::old_version
