#pragma once
// AES-256-GCM and random bytes, from the operating system's cryptography library.
#include <array>
#include <span>

#include "resutils/edge.hpp"

namespace clus::resutils::os {

inline constexpr std::size_t kKeySize = 32, kNonceSize = 12, kTagSize = 16;
using Key = std::array<BYTE, kKeySize>;

inline constexpr Error kBadData = from_win32(static_cast<DWORD>(NTE_BAD_DATA));

Status fill_randomly(std::span<BYTE> bytes);

enum class Direction { Encrypt, Decrypt };
// Encrypts or decrypts `in` into `out`, which must be as large. Encrypting stores the authentication tag in `tag`.
// Decrypting verifies the tag, and fails with kBadData on a mismatch.
Status run_cipher(Direction direction, const Key& key, const BYTE* nonce, std::span<const BYTE> in, BYTE* out,
                  BYTE* tag);

}  // namespace clus::resutils::os
