#pragma once
// Estimates how much space the store's contents take.
#include <cstddef>
#include <cstdint>

namespace clus::store {

// Returns the estimated space of one row: its bytes plus the databases' overhead. SQLite gives a long row its own
// pages, and may leave the last one nearly empty.
constexpr std::int64_t weight_of(std::size_t key_bytes, std::size_t value_bytes) noexcept {
  constexpr std::int64_t kRow = 128, kLongRow = 960, kPage = 4'096;
  const auto bytes = static_cast<std::int64_t>(key_bytes + value_bytes);
  return bytes + (bytes > kLongRow ? kPage : kRow);
}

struct Size {
  std::int64_t bytes = 0;  // the sum of weight_of() over all rows
  std::int64_t keys = 0;

  void add(std::size_t key_bytes, std::size_t value_bytes) noexcept {
    bytes += weight_of(key_bytes, value_bytes);
    ++keys;
  }
  void remove(std::size_t key_bytes, std::size_t value_bytes) noexcept {
    bytes -= weight_of(key_bytes, value_bytes);
    --keys;
  }
  bool operator==(const Size&) const = default;
};

struct Usage {
  Size state{};
  std::int64_t written = 0;  // running total of bytes written to the change log; only differences are meaningful
};

}  // namespace clus::store
