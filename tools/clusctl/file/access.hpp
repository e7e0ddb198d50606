#pragma once
// Handles a cluster file's DNS domain and its lists of accounts that are granted or denied access.
#include "description.hpp"

namespace clusctl::file {

struct AccessLevel {
  const char* key;   // the list's key in a cluster file
  const char* word;  // the level's name in `clusctl cluster access` and the test interface
  Names Object::*accounts;
};
inline constexpr AccessLevel kAccessLevels[] = {{"fullAccess", "full", &Object::full_access},
                                                {"readAccess", "read", &Object::read_access},
                                                {"noAccess", "none", &Object::no_access}};
inline constexpr char kDefaultLevel[] = "default";  // the level of an account that no list has

// Returns the canonical name of an account. Throws a Mistake unless the account is well-known, a SID, or in the
// cluster's domain.
std::string usual_account(const Object& cluster, const std::string& written, const Place& place);

bool is_listed(const Object& cluster, const std::string& account);
void sort_accounts(Object& cluster);

// Copies the domain and access lists that the file (`wanted`) omits from the existing cluster (`present`). Also spells
// accounts as the cluster does.
void merge_access(Object& wanted, const Object& present);

}  // namespace clusctl::file
