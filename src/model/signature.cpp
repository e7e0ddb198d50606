#include "model/signature.hpp"

#include <cstdint>

namespace clus::model {
namespace {

constexpr std::size_t kRandomBytes = sizeof(std::uint64_t);
constexpr char kIndexVersion = 1;  // raise this when the indexes in indexes.cpp change

}  // namespace

std::string make_signature(Random& random) {
  const std::uint64_t bits = random.next();
  return {reinterpret_cast<const char*>(&bits), kRandomBytes};
}

std::string with_coverage(std::string signature, const std::optional<Coverage>& coverage) {
  if (coverage) signature.append({kIndexVersion, static_cast<char>(coverage->complete)}).append(coverage->next);
  return signature;
}

std::optional<Coverage> coverage_in(std::string_view value) {
  if (value.size() < kRandomBytes + 2 || value[kRandomBytes] != kIndexVersion) return std::nullopt;
  return Coverage{static_cast<unsigned char>(value[kRandomBytes + 1]), std::string(value.substr(kRandomBytes + 2))};
}

}  // namespace clus::model
