#include "model/ground/signature.hpp"

#include <cstdint>

#include "model/ground/keys.hpp"

namespace clus::model {
namespace {

constexpr std::size_t kRandomBytes = sizeof(std::uint64_t);
constexpr char kIndexVersion = 2;  // raise this when the indexes in indexes.cpp change
constexpr char kAddressIndexVersion = 1;

char index_version(std::string_view scope) { return scope == keys::kSeq ? kAddressIndexVersion : kIndexVersion; }

}  // namespace

std::string make_signature(Random& random) {
  const std::uint64_t bits = random.next();
  return {reinterpret_cast<const char*>(&bits), kRandomBytes};
}

std::string with_coverage(std::string_view scope, std::string signature, const std::optional<Coverage>& coverage) {
  if (coverage) signature.append({index_version(scope), static_cast<char>(coverage->complete)}).append(coverage->next);
  return signature;
}

std::optional<Coverage> coverage_in(std::string_view scope, std::string_view value) {
  if (value.size() < kRandomBytes + 2 || value[kRandomBytes] != index_version(scope)) return std::nullopt;
  return Coverage{static_cast<unsigned char>(value[kRandomBytes + 1]), std::string(value.substr(kRandomBytes + 2))};
}

}  // namespace clus::model
