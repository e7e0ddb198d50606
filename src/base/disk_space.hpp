#pragma once
// The size, free space and volume label that a test can set for a simulated disk.
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

namespace clus {

struct DiskSpace {
  static constexpr std::uint64_t kDefaultSize = std::uint64_t{64} << 30;
  static constexpr std::uint64_t kSmallestSize = std::uint64_t{2} << 20, kLargestSize = std::uint64_t{1} << 60;
  static constexpr std::size_t kLongestLabel = 32;  // in UTF-16 units: the limit of an NTFS volume label

  std::optional<std::uint64_t> size{}, free{};  // the disk's size and its volume's free space, in bytes
  std::optional<std::string> label{};

  // Returns a copy in which each unset field has the value from `other`.
  DiskSpace or_else(const DiskSpace& other) const {
    return {size ? size : other.size, free ? free : other.free, label ? label : other.label};
  }
  bool operator==(const DiskSpace&) const = default;
};

}  // namespace clus
