#include "node/access/rights.hpp"

#include <algorithm>
#include <string_view>

#include "base/cause.hpp"
#include "store/rules.hpp"

namespace clus::node {
namespace {

// The key ranges that only daemons may write. "site0" ends the prefix "site/", because '0' follows '/' in ASCII.
constexpr store::Span kKeysOfDaemons[] = {{"site", ""}, {"site/", "site0"}, {"owners/", "owners0"}};

// Returns whether `span` overlaps a key range that only daemons may write.
bool meets_keys_of_daemons(store::Span span) {
  return std::ranges::any_of(kKeysOfDaemons, [&](const store::Span& own) {
    const std::string_view first = std::max(span.key, own.key);
    return span.contains(first) && own.contains(first);
  });
}

bool changes_keys_of_daemons(const store::Op& op) {
  if (const auto* put = std::get_if<store::Put>(&op)) return meets_keys_of_daemons({put->key, {}});
  const auto* erase = std::get_if<store::Delete>(&op);
  return erase != nullptr && meets_keys_of_daemons({erase->key, erase->end});
}

}  // namespace

Status check_may_change(Role role) {
  if (role >= Role::LocalUser) return {};
  return cause::keep(Error::AccessDenied,
                     "The client certificate is read-only. \"clusnode certificate NAME\" without --read-only writes "
                     "one that may change the site.");
}

Status check_may_change(Role role, const store::Txn& txn) {
  if (const Status allowed = check_may_change(role); !allowed) return allowed;
  if (std::ranges::none_of(txn.then, changes_keys_of_daemons) &&
      std::ranges::none_of(txn.otherwise, changes_keys_of_daemons))
    return {};
  return cause::keep(Error::AccessDenied,
                     "No program may change the keys site, site/... and owners/..., which belong to the daemons. "
                     "Leave them out, also from a range that is deleted.");
}

}  // namespace clus::node
