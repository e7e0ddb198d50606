#pragma once
// Two new network namespaces with a cable between them. The test, and all that it starts, is in the first.
//   here: eth0, 02:00:00:00:00:01, 10.9.0.1/24, fd09::1/64      the peer: eth0, 02:00:00:00:00:02, 10.9.0.2/24, fd09::2/64
#include <gtest/gtest.h>

#include <functional>
#include <string>

#include "runner/ip.hpp"

namespace clus::runner {

inline Ip ip(const std::string& text) { return Ip::parse(text).value(); }

// Returns whether the condition comes to hold within a time that suffices on busy cores.
bool eventually(const std::function<bool()>& holds);

std::string output_of(const std::string& command);  // which must succeed

class TwoMachines : public testing::Test {
 protected:
  void SetUp() override;
  void TearDown() override;

  // Both take commands of `ip`, one a line, and return what they print.
  static std::string here(const std::string& commands);
  std::string peer(const std::string& commands) const;

  void on_peer(const std::function<void()>& act) const;

 private:
  int home_ = -1, here_ = -1, peer_ = -1;
};

}  // namespace clus::runner
