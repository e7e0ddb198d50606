#include "model/ground/key_use.hpp"

#include <gtest/gtest.h>

#include "model/ground/keys.hpp"

namespace clus::model::keys {
namespace {

TEST(KeyUse, tells_the_registry_from_what_runs_a_cluster) {
  for (const std::string& key : {reg("id", "run\\node"), reg_value("id", "", "seq"), reg_security("id", "K"),
                                 faults("id"), name("C"), std::string("unknown")})
    EXPECT_EQ(use_of(key), Use::Data) << key;
  for (const std::string& key : {run_node("id", 1), run_group("id", "g"), run_resource("id", "r"), run_quorum("id"),
                                 roll("id"), agenda_entry("id", 1, 2, "g"), attempt("a"), cluster("id"), host("N")})
    EXPECT_EQ(use_of(key), Use::Running) << key;
  for (const std::string& key : {seq("id"), batch("id"), std::string(kSeq), std::string(kAddressesSeq)})
    EXPECT_EQ(use_of(key), Use::Signature) << key;
  EXPECT_EQ(use_of(indexes("id") + "owner#1"), Use::Index);
}

}  // namespace
}  // namespace clus::model::keys
