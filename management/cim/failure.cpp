#include "cim/failure.hpp"

#include "base/text.hpp"

namespace clus::cim {

std::uint32_t Failure::hresult() const {
  if (code_ != Code::Failed || win32_ == 0) return static_cast<std::uint32_t>(code_);
  return win32_ >= 0x8000'0000 ? win32_ : 0x8007'0000 | (win32_ & 0xFFFF);
}

std::uint32_t Failure::cim_status() const {
  constexpr std::pair<Code, std::uint32_t> kStatuses[] = {
      {Code::AccessDenied, 2},      {Code::InvalidNamespace, 3}, {Code::InvalidParameter, 4}, {Code::InvalidPath, 4},
      {Code::InvalidClass, 5},      {Code::NotFound, 6},         {Code::NotSupported, 7},     {Code::TypeMismatch, 13},
      {Code::InvalidQueryType, 14}, {Code::InvalidQuery, 15},    {Code::InvalidMethod, 17}};
  for (const auto& [code, status] : kStatuses)
    if (code == code_) return status;
  return 1;
}

Failure invalid_query(const std::string& cause) { return {Code::InvalidQuery, "Invalid query. " + cause}; }

Failure not_supported(const std::string& call) {
  return {Code::NotSupported, call + " is not supported for root\\MSCluster or a simulated computer."};
}

std::string excerpt(std::string_view text) {
  const std::string_view start = text.substr(0, 80);
  return '\'' + printable(start.substr(0, valid_utf8(start))) + (start.size() < text.size() ? "...'" : "'");
}

}  // namespace clus::cim
