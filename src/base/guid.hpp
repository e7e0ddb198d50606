#pragma once
// Ids of clusters, groups, resources, networks and attempts: GUID text, lower case, hyphens, no braces.
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/clock.hpp"

namespace clus {

// Source of randomness. Real ones draw from the system; the simulator's is seeded.
class Random {
 public:
  virtual ~Random() = default;
  virtual std::uint64_t next() = 0;
  virtual void fill(std::span<std::uint64_t> numbers) {
    for (std::uint64_t& number : numbers) number = next();
  }
  virtual bool can_be_replayed() const { return true; }
};

// Drawn from std::random_device; may be used from several threads.
class SystemRandom final : public Random {
 public:
  std::uint64_t next() override;
  void fill(std::span<std::uint64_t> numbers) override;
  bool can_be_replayed() const override { return false; }
};

// Draws many numbers at once from another source, which takes a fraction of the time. It must not outlive a function call: a
// forked child would draw the same numbers.
class DrawnRandom final : public Random {
 public:
  explicit DrawnRandom(Random& source) : source_(source) {}
  std::uint64_t next() override {
    if (used_ == drawn_.size()) {
      source_.fill(drawn_);
      used_ = 0;
    }
    return drawn_[used_++];
  }
  bool can_be_replayed() const override { return source_.can_be_replayed(); }

 private:
  Random& source_;
  std::array<std::uint64_t, 32> drawn_{};
  std::size_t used_ = drawn_.size();
};

// A version 7 GUID (RFC 9562) of 36 characters. It begins with the time, so that what is made together stands together in the
// store.
std::string make_guid(const Clock& clock, Random& random);

}  // namespace clus
