#pragma once
// Accounts, and the entries that allow or deny them something in the access list of a security descriptor.
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace clus::api {

// The SID of an account, in its bytes: by its text, S-1-..., or by the name of one that every computer has, in any case. Nothing:
// nobody knows it.
std::optional<std::string> find_sid(std::string_view account);

// Whether these bytes are a security descriptor, in one block.
bool is_descriptor(std::string_view bytes);

enum class Entry : std::uint8_t { Allowed = 0, Denied = 1 };   // ACE types

// `descriptor` with an entry for `sid` in the place of the one of this kind; entries that deny stand before those that allow.
// InvalidSecurityDescriptor: it is none.
Result<std::string> set_entry(std::string_view descriptor, std::string_view sid, Entry kind, std::uint32_t rights);

// Without any entry for `sid`.
Result<std::string> remove_entries(std::string_view descriptor, std::string_view sid);

}  // namespace clus::api
