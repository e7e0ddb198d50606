#pragma once
// AES-256 in GCM mode and random bytes, by the system's library.
#include <array>
#include <span>

#include "resutils/edge.hpp"

namespace clus::resutils::os {

inline constexpr std::size_t kKeySize = 32, kNonceSize = 12, kTagSize = 16;
using Key = std::array<BYTE, kKeySize>;

inline constexpr Error kBadData = from_win32(static_cast<DWORD>(NTE_BAD_DATA));

Status fill_randomly(std::span<BYTE> bytes);

// `out` takes as many bytes as `in` has. Encrypting stores the tag, and decrypting checks it: kBadData.
enum class Direction { Encrypt, Decrypt };
Status run_cipher(Direction direction, const Key& key, const BYTE* nonce, std::span<const BYTE> in, BYTE* out,
                  BYTE* tag);

}  // namespace clus::resutils::os
