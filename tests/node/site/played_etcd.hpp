#pragma once
// A voter below a folder, whose etcd is a script.
#include <gtest/gtest.h>

#include "../../files.hpp"
#include "node/refusal.hpp"
#include "node/site/member.hpp"

namespace clus::node {

class PlayedEtcd : public testing::Test {
 protected:
  PlayedEtcd() {
    settings_.self = {.name = "n1", .id = "1", .host = "127.0.0.1", .votes = true};
    settings_.roster = {.id = "site", .machines = {settings_.self}};
    settings_.etcd = folder_ / "etcd";
    create_directories(files_.member_data() / "member/wal");
    write_file(files_.member_data() / "member/wal/0.wal", "", 0600);
    install("3.4.23");
  }

  void install(const std::string& version, const std::string& script = "") const {
    folder_.write("etcd", "#!/bin/sh\n[ \"$1\" != --version ] || exec echo 'etcd Version: " + version + "'\n" + script);
    permissions(folder_ / "etcd", std::filesystem::perms(0755));
  }

  template <class Step>
  static std::string refusal_of(const Step& step) {
    try {
      step();
    } catch (const Refusal& refusal) {
      return refusal.what();
    }
    return "no refusal";
  }

  static testing::AssertionResult says(const std::string& text, const std::string& part) {
    if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
    return testing::AssertionFailure() << '"' << part << "\" is not in: " << text;
  }

  const clus::test::Folder folder_;
  const Files files_{folder_.path()};
  const net::SiteKeys keys_{net::SiteKey{1}};
  Settings settings_;
};

}  // namespace clus::node
