#if defined(_WIN32)
#define _CRT_RAND_S   // for rand_s
#else
#include <sys/random.h>
#endif
#include <atomic>
#include <cstdlib>
#include <random>

#include "base/guid.hpp"

namespace clus {
namespace {

// Asked of the system directly: making a std::random_device asks the processor what it can do, which a virtual machine
// answers in tens of microseconds, and it is not kept, because two processes must not go on with one after a fork.
bool ask_system(std::span<std::uint64_t> numbers) {
#if defined(_WIN32)
  for (std::uint64_t& bits : numbers) {
    unsigned int high = 0, low = 0;
    if (rand_s(&high) != 0 || rand_s(&low) != 0) return false;
    bits = std::uint64_t{high} << 32 | low;
  }
  return true;
#else
  return getrandom(numbers.data(), numbers.size_bytes(), 0) == static_cast<ssize_t>(numbers.size_bytes());
#endif
}

constexpr int kCounter_bits = 12;
constexpr std::uint64_t kCounterMask = (1U << kCounter_bits) - 1;
constexpr std::uint64_t kLongestLead = std::uint64_t{1'000} << kCounter_bits;   // beyond it, the clock has been set back

// Returns the time with a counter behind it, so that the ids of this process ascend (RFC 9562, 6.2, method 1). It takes no
// lock, which a fork could inherit. The 62 random bits keep apart the ids of processes that count alike.
std::uint64_t next_stamp(std::uint64_t time) {
  static std::atomic<std::uint64_t> last{0};
  std::uint64_t before = last.load(), next = 0;
  do {
    next = before >= time && before - time < kLongestLead ? before + 1 : time;
  } while (!last.compare_exchange_weak(before, next));
  return next;
}

// The ids of a seeded source depend on nothing but its numbers and the clock, so that a seed can be played again.
std::uint64_t stamp_of(const Clock& clock, Random& random) {
  const std::uint64_t time = static_cast<std::uint64_t>(clock.now()) << kCounter_bits;
  return random.can_be_replayed() ? time | (random.next() & kCounterMask) : next_stamp(time);
}

}  // namespace

std::uint64_t SystemRandom::next() {
  std::uint64_t bits = 0;
  if (ask_system({&bits, 1})) return bits;
  std::random_device device;
  return (std::uint64_t{device()} << 32) | device();
}

void SystemRandom::fill(std::span<std::uint64_t> numbers) {
  if (!ask_system(numbers)) Random::fill(numbers);
}

std::string make_guid(const Clock& clock, Random& random) {
  constexpr char kHex[] = "0123456789abcdef";
  const std::uint64_t stamp = stamp_of(clock, random);
  const std::uint64_t high = stamp >> kCounter_bits << 16 | 0x7000 | (stamp & kCounterMask);
  const std::uint64_t low = 0x8000000000000000 | random.next() >> 2;   // the variant of the RFC
  std::string text;
  text.reserve(36);
  for (int digit = 0; digit < 32; ++digit) {
    if (digit == 8 || digit == 12 || digit == 16 || digit == 20) text += '-';
    const std::uint64_t half = digit < 16 ? high : low;
    text += kHex[(half >> (60 - 4 * (digit % 16))) & 0xF];
  }
  return text;
}

}  // namespace clus
