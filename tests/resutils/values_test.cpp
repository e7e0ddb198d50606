// Single values of a key.
#include "fixture.hpp"

namespace clus::test {
namespace {

using ResutilsValues = ResutilsTest;

TEST_F(ResutilsValues, a_number_is_its_default_until_it_is_set_and_has_one_type) {
  DWORD dword = 0;
  ULONGLONG big = 0;
  ASSERT_OK(ResUtilGetDwordValue(key(), W("D"), &dword, 5));
  ASSERT_OK(ResUtilGetQwordValue(key(), W("Q"), &big, 6));
  EXPECT_EQ(dword + big, 11U);
  ASSERT_OK(ResUtilSetDwordValue(key(), W("D"), 7, &dword));
  ASSERT_OK(ResUtilSetQwordValue(key(), W("Q"), 1ULL << 40U, nullptr));
  EXPECT_EQ(dword, 7U);
  EXPECT_EQ(stored("D"), "4:" + number_bytes(7));
  ASSERT_OK(ResUtilGetQwordValue(key(), W("Q"), &big, 6));
  EXPECT_EQ(big, 1ULL << 40U);
  EXPECT_CODE(ResUtilGetDwordValue(key(), W("Q"), &dword, 0), 87);
  EXPECT_CODE(ResUtilGetQwordValue(key(), W("D"), &big, 0), 87);
  EXPECT_CODE(ResUtilGetDwordValue(nullptr, W("D"), &dword, 0), 6);
  EXPECT_FAILS(ResUtilGetSzValue(key(), W("D")), 87);
}

TEST_F(ResutilsValues, a_text_is_read_from_each_type_of_text) {
  const std::string value = "here";
  set_variable("CLUS_PLACE", &value);
  EXPECT_FAILS(ResUtilGetSzValue(key(), W("S")), 2);
  ASSERT_OK(ResUtilSetExpandSzValue(key(), W("E"), W("%CLUS_PLACE%"), nullptr));
  ASSERT_OK(ResUtilSetMultiSzValue(key(), W("M"), W("a\0b\0"), 10, nullptr, nullptr));
  BYTE unterminated[] = {'x', 0};
  ASSERT_OK(ResUtilSetValueEx(key(), W("S"), REG_SZ, unterminated, 2, 0));
  EXPECT_EQ(stored("E"), "2:" + text_bytes("%CLUS_PLACE%"));
  EXPECT_EQ(taken(ResUtilGetSzValue(key(), W("S"))), "x");
  EXPECT_EQ(taken(ResUtilGetSzValue(key(), W("E"))), "%CLUS_PLACE%");
  EXPECT_EQ(taken(ResUtilGetExpandSzValue(key(), W("E"), TRUE)), "here");
  EXPECT_EQ(taken(ResUtilGetSzValue(key(), W("M")), 10), property_list::texts_bytes({"a", "b"}));
  LPWSTR texts = nullptr;
  DWORD cb = 0;
  ASSERT_OK(ResUtilGetMultiSzValue(key(), W("M"), &texts, &cb));
  EXPECT_EQ("7:" + taken(texts, cb), stored("M"));
}

TEST_F(ResutilsValues, the_copy_of_the_caller_follows_what_was_written) {
  LPWSTR copy = nullptr;
  ASSERT_OK(ResUtilSetSzValue(key(), W("S"), W("first"), &copy));
  ASSERT_OK(ResUtilSetSzValue(key(), W("S"), copy + 1, &copy));
  EXPECT_CODE(ResUtilSetSzValue(open_key("", KEY_READ).get(), W("S"), W("refused"), &copy), 5);
  EXPECT_EQ(taken(copy), "irst");
  EXPECT_EQ(stored("S"), "1:" + text_bytes("irst"));

  std::string large(5000, 'x');
  BYTE* bytes = nullptr;
  DWORD cb = 0;
  ASSERT_OK(ResUtilSetBinaryValue(key(), W("B"), reinterpret_cast<BYTE*>(large.data()), 5000, &bytes, &cb));
  EXPECT_EQ(taken(bytes, cb), large);
  ASSERT_OK(ResUtilGetBinaryValue(key(), W("B"), &bytes, &cb));
  EXPECT_EQ(taken(bytes, cb), large);
  EXPECT_CODE(ResUtilGetBinaryValue(key(), W("Absent"), &bytes, &cb), 2);
  EXPECT_EQ(bytes, nullptr);
}

TEST_F(ResutilsValues, a_tree_is_deleted_with_all_below_it) {
  List list({number("A\\B\\N", 1), number("Stays", 2)});
  ASSERT_OK(ResUtilSetPrivatePropertyList(key(), list.data(), list.size()));
  EXPECT_EQ(stored("N", "A\\B"), "4:" + number_bytes(1));
  ASSERT_OK(ResUtilsDeleteKeyTree(key(), W("A"), TRUE));
  EXPECT_EQ(open_key("A", KEY_READ), nullptr);
  EXPECT_CODE(ResUtilsDeleteKeyTree(key(), W("A"), TRUE), 2);
  EXPECT_CODE(ResUtilsDeleteKeyTree(key(), W("A"), FALSE), 0);
  EXPECT_CODE(ResUtilsDeleteKeyTree(key(), W(""), FALSE), 87);
  EXPECT_EQ(stored("Stays"), "4:" + number_bytes(2));
}

TEST_F(ResutilsValues, health_faults_are_kept_by_their_ids) {
  CLUSTER_HEALTH_FAULT fault;
  CLUSTER_HEALTH_FAULT_ARRAY all;
  ASSERT_OK(InitializeClusterHealthFault(&fault));
  ASSERT_OK(InitializeClusterHealthFaultArray(&all));
  ASSERT_OK(ClusGetClusterHealthFaults(cluster(), &all, 0));
  EXPECT_EQ(all.numFaults, 0U);
  EXPECT_CODE(ClusAddClusterHealthFault(cluster(), &fault, 0), 87);
  fault = {ResUtilDupString(W("disk")), 1, 2, ResUtilDupString(W("full, \"very\"")), ResUtilDupString(W("me")), 3, 4};
  ASSERT_OK(ClusAddClusterHealthFault(cluster(), &fault, 0));
  fault.ErrorCode = 112;
  ASSERT_OK(ClusAddClusterHealthFault(cluster(), &fault, 0));
  ASSERT_OK(FreeClusterHealthFault(&fault));
  EXPECT_EQ(fault.Id, nullptr);
  ASSERT_OK(ClusGetClusterHealthFaults(open("C1").get(), &all, 0));
  ASSERT_EQ(all.numFaults, 1U);
  EXPECT_EQ(narrow(all.faults->Id) + narrow(all.faults->Description), "diskfull, \"very\"");
  EXPECT_EQ(narrow(all.faults->Provider), "me");
  EXPECT_EQ((std::vector{all.faults->ErrorType, all.faults->ErrorCode, all.faults->Flags, all.faults->Reserved}),
            (std::vector<DWORD>{1, 112, 3, 4}));
  ASSERT_OK(FreeClusterHealthFaultArray(&all));
  EXPECT_CODE(ClusRemoveClusterHealthFault(cluster(), W("disk"), 0), 0);
  EXPECT_CODE(ClusRemoveClusterHealthFault(cluster(), W("disk"), 0), 1168);
}

}  // namespace
}  // namespace clus::test
