#include "wmi/mi/errors.hpp"

#include <cstdio>

namespace clus::wmi::mi {
namespace {

// Returns the MI_ErrorCategory of an MI_Result.
Number category_of(Number result) {
  constexpr Number kInvalidArgument = 5, kInvalidType = 9, kMetadataError = 10, kNotImplemented = 11,
                   kObjectNotFound = 13, kDenied = 18;
  constexpr std::pair<Number, Number> kCategories[] = {
      {2, kDenied},         {3, kMetadataError}, {4, kInvalidArgument}, {5, kMetadataError},    {6, kObjectNotFound},
      {7, kNotImplemented}, {13, kInvalidType},  {14, kNotImplemented}, {15, kInvalidArgument}, {17, kObjectNotFound}};
  for (const auto& [known, category] : kCategories)
    if (known == result) return category;
  return 0;
}

std::shared_ptr<Instance> make_error(const std::string& type, Number code, Number status, const std::string& message) {
  using cim::Scalar;
  char number[16];
  std::snprintf(number, sizeof number, type == "HRESULT" ? " 0x%08x" : " %u", code);
  cim::Instance error(cim::make_class({"MSFT_WmiError",
                                       {{"Message"},
                                        {"MessageID"},
                                        {"CIMStatusCode", {Scalar::Uint32}},
                                        {"error_Category", {Scalar::Uint16}},
                                        {"error_Code", {Scalar::Uint32}},
                                        {"error_Type"},
                                        {"error_WindowsErrorMessage"}},
                                       {"CIM_Error"}}));
  error.values = {
      message, type + number, std::uint64_t{status}, std::uint64_t{category_of(status)}, std::uint64_t{code},
      type,    message};
  return make_instance(error);
}

Number status_of(Text type, Number code) {
  return narrow(type) == "MI" ? code : cim::Failure(static_cast<cim::Code>(code), "").cim_status();
}

}  // namespace

std::shared_ptr<Instance> error_details(const cim::Failure& failure) {
  return make_error("HRESULT", failure.hresult(), failure.cim_status(), failure.what());
}

const UtilitiesFT kUtilitiesTable{Entry([](Text type, Number code) { return category_of(status_of(type, code)); }),
                                  Entry([](Number code, Text type, Text message, Instance** error) {
                                    const auto made =
                                        make_error(narrow(type), code, status_of(type, code), narrow(message));
                                    return made->ft->clone(made.get(), error);
                                  })};

}  // namespace clus::wmi::mi
