#include "store/etcd/grpc/trailers.hpp"

#include <array>
#include <charconv>
#include <cstdint>
#include <stdexcept>
#include <utility>

namespace clus::store::etcd::grpc {
namespace {

using namespace std::string_view_literals;

// Huffman's code is canonical, so it follows from the characters that have 0, 1, 2... bits. It is cut off behind the last
// printable one: gRPC sends no others.
constexpr std::array<std::string_view, 20> kCharactersByBits = {"",
                                                                "",
                                                                "",
                                                                "",
                                                                "",
                                                                "012aceiost",
                                                                " %-./3456789=A_bdfghlmnpru",
                                                                ":BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz",
                                                                "&*,;XZ",
                                                                "",
                                                                "!\"()?",
                                                                "'+|",
                                                                "#>",
                                                                "\0$@[]~"sv,
                                                                "^}",
                                                                "<`{",
                                                                "",
                                                                "",
                                                                "",
                                                                "\\"};

std::string from_huffman(std::string_view bytes) {
  std::string text;
  std::size_t bits = 0, rank = 0;  // among the codes of so many bits
  for (const char byte : bytes) {
    for (int shift = 7; shift >= 0; --shift) {
      rank = 2 * (rank - kCharactersByBits[bits].size()) + (static_cast<unsigned char>(byte) >> shift & 1U);
      if (++bits == kCharactersByBits.size()) throw std::out_of_range("character");
      if (rank >= kCharactersByBits[bits].size()) continue;
      text += kCharactersByBits[bits][rank];
      bits = rank = 0;
    }
  }
  return text;
}

// The functions that take from a block throw std::out_of_range at its end.
unsigned take_byte(std::string_view& block) {
  const auto byte = static_cast<unsigned char>(block.at(0));
  block.remove_prefix(1);
  return byte;
}

// `mask`: its bits in the first byte.
std::size_t take_integer(std::string_view& block, unsigned mask) {
  std::size_t value = take_byte(block) & mask;
  if (value < mask) return value;
  for (int shift = 0; shift < 28; shift += 7) {
    const unsigned byte = take_byte(block);
    value += std::size_t{byte & 0x7FU} << shift;
    if (byte < 0x80) return value;
  }
  throw std::out_of_range("integer");
}

std::string take_text(std::string_view& block) {
  const bool is_coded = (block.at(0) & 0x80) != 0;
  const std::size_t size = take_integer(block, 0x7F);
  const std::string_view bytes = std::exchange(block, block.substr(size)).substr(0, size);
  return is_coded ? from_huffman(bytes) : std::string(bytes);
}

}  // namespace

Refusal read_trailers(std::string_view block) try {
  Refusal end;
  while (!block.empty()) {
    const auto kind = static_cast<unsigned char>(block.front());
    const bool is_indexed = kind >= 0x80, is_table_size = kind >> 5 == 1;
    const std::size_t index = take_integer(block, is_indexed      ? 0x7F
                                                  : is_table_size ? 0x1F
                                                  : kind >= 0x40  ? 0x3F
                                                                  : 0x0F);
    if (is_indexed || is_table_size) continue;
    const std::string name = index == 0 ? take_text(block) : std::string();  // the static table has none of gRPC's
    const std::string value = take_text(block);
    if (name == "grpc-status") std::from_chars(value.data(), value.data() + value.size(), end.code);
    if (name == "grpc-message") end.text = value;
  }
  return end;
} catch (const std::out_of_range&) {
  return {};
}

}  // namespace clus::store::etcd::grpc
