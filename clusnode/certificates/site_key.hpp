#pragma once
// The site key: the secret that all machines of a site share. Anyone who has the key can act as any of those machines.
//
// The key file has one 32-byte key per line, as 64 hexadecimal digits; a line that begins with # is a comment. The
// first key signs, and all keys are trusted. So a key is rotated in three steps, each on all machines: add the new key
// below the old, move the new key to the top, and remove the old key.
#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace clus::net {

using SiteKey = std::array<std::uint8_t, 32>;
using SiteKeys = std::vector<SiteKey>;  // never empty; the first key signs certificates

// Creates a key file with a new random key, readable only by this user. Fails with AlreadyExists or WriteFault.
Status create_site_key(const std::string& path);

// Reads the keys from a site key file. Errors, each with a message:
//   FileNotFound      the file does not exist
//   AccessDenied      other users can access the file, or this user cannot
//   BadConfiguration  the file has no key, or has a malformed line
Result<SiteKeys> read_site_keys(const std::string& path);

}  // namespace clus::net
