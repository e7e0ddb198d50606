#include "base/crc32.hpp"

#include <zlib.h>

#if defined(__x86_64__) && defined(__GNUC__)
#define CLUS_CRC_MULTIPLIES
#include <cpuid.h>
#include <wmmintrin.h>

#include <atomic>
#include <cstring>
#endif

namespace clus {

#if defined(CLUS_CRC_MULTIPLIES)
namespace {

constexpr std::size_t kBlock = 16;  // bytes

// Asked once, and not when the library is loaded: a virtual machine answers in tens of microseconds.
bool can_multiply() noexcept {
  static constinit std::atomic<int> known{-1};
  int can = known.load(std::memory_order_relaxed);
  if (can >= 0) return can != 0;
  unsigned a = 0, b = 0, c = 0, d = 0;
  __cpuid(1, a, b, c, d);
  can = (c & bit_PCLMUL) != 0 ? 1 : 0;
  known.store(can, std::memory_order_relaxed);
  return can != 0;
}

__m128i block_at(const char* bytes) noexcept { return _mm_loadu_si128(reinterpret_cast<const __m128i*>(bytes)); }

// By carry-less multiplication, of at least one block: Gopal and others, "Fast CRC Computation for Generic Polynomials
// Using PCLMULQDQ Instruction", Intel 2009. zlib goes through much of a short record byte by byte.
__attribute__((target("pclmul"))) std::uint32_t crc_by_multiplying(std::string_view bytes) noexcept {
  const __m128i by_block = _mm_set_epi64x(0x0CCAA009E, 0x1751997D0);    // x^96 and x^160, modulo the polynomial
  const __m128i by_half = _mm_set_epi64x(0, 0x163CD6124);               // x^64
  const __m128i polynomial = _mm_set_epi64x(0x1F7011641, 0x1DB710641);  // x^64 divided by it, and itself
  const __m128i low_32 = _mm_set_epi32(0, 0, 0, -1);

  // Zeros in front make whole blocks. They change nothing, because the first value goes into the bytes behind them.
  const std::size_t first = kBlock + bytes.size() % kBlock;
  char front[2 * kBlock] = {};
  char* const begin = front + sizeof front - first;
  std::memcpy(begin, bytes.data(), first);
  for (int i = 0; i < 4; ++i) begin[i] = static_cast<char>(~begin[i]);

  __m128i sum = block_at(front), next = block_at(front + kBlock);
  for (std::size_t at = first;; at += kBlock) {
    sum = _mm_clmulepi64_si128(sum, by_block, 0x00) ^ _mm_clmulepi64_si128(sum, by_block, 0x11) ^ next;
    if (at == bytes.size()) break;
    next = block_at(bytes.data() + at);
  }
  sum = _mm_clmulepi64_si128(sum, by_block, 0x10) ^ _mm_srli_si128(sum, 8);
  sum = _mm_clmulepi64_si128(sum & low_32, by_half, 0x00) ^ _mm_srli_si128(sum, 4);
  const __m128i quotient = _mm_clmulepi64_si128(sum & low_32, polynomial, 0x10) & low_32;
  sum ^= _mm_clmulepi64_si128(quotient, polynomial, 0x00);
  return ~static_cast<std::uint32_t>(_mm_cvtsi128_si32(_mm_srli_si128(sum, 4)));
}

}  // namespace
#endif

std::uint32_t crc_32(std::string_view bytes) noexcept {
#if defined(CLUS_CRC_MULTIPLIES)
  if (bytes.size() >= kBlock && can_multiply()) return crc_by_multiplying(bytes);
#endif
  const auto* first = reinterpret_cast<const Bytef*>(bytes.data());
  if (!first) return 0;                      // of nothing; to zlib no bytes mean something else
  return static_cast<std::uint32_t>(crc32_z(0, first, bytes.size()));
}

}  // namespace clus
