#include "base/error_names.hpp"

#include <gtest/gtest.h>

namespace clus {
namespace {

TEST(ErrorNames, an_error_is_shown_by_name_and_number) {
  EXPECT_EQ(error_in_words(Error::InvalidState), "ERROR_INVALID_STATE (5023)");
}

TEST(ErrorNames, an_error_without_a_name_is_shown_by_number) {
  EXPECT_EQ(error_in_words(from_win32(1234)), "error 1234");
}

TEST(ErrorNames, an_internal_error_is_shown_as_callers_see_it) {
  EXPECT_EQ(error_in_words(Error::Unavailable), "RPC_S_SERVER_UNAVAILABLE (1722)");
}

TEST(ErrorNames, a_name_is_found_in_any_case_and_without_its_prefix) {
  EXPECT_EQ(code_called("ERROR_TIMEOUT"), 1460U);
  EXPECT_EQ(code_called("timeout"), 1460U);
  EXPECT_EQ(code_called("ERROR_"), std::nullopt);
}

}  // namespace
}  // namespace clus
