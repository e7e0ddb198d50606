#include "model/top/access.hpp"

#include "model/ground/keys.hpp"
#include "model/catalog/standard_objects.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {
constexpr char kProperty[] = "Security Descriptor", kAccountNames[] = "AccountNames";

Security security_in(const Record& root) {
  const Value* kept = root.find(kProperty);
  return {kept ? kept->data : std::string(), root.list(kAccountNames), root.text(kDnsDomain)};
}
}

Result<Security> read_security(Context context, const std::string& cluster_id) {
  Security security;
  const Status read = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    security = security_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{}));
    return {};
  });
  if (!read) return read.error();
  return security;
}

Status change_security(Context context, const std::string& cluster_id, const std::function<Status(Security&)>& change) {
  return run(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const std::string key = keys::reg(cluster_id, "");
    auto root = tx.read(key);
    if (!root) return Error::RpcServerUnavailable;
    const Security before = security_in(*root);
    Security after = before;
    if (const Status changed = change(after); !changed) return changed;
    if (after.descriptor == before.descriptor && after.accounts == before.accounts) return {};
    root->set(kProperty, ValueType::Binary, std::move(after.descriptor));
    if (after.accounts.empty()) root->remove(kAccountNames);
    else root->set_list(kAccountNames, after.accounts);
    tx.write(key, *root);
    return {};
  });
}

}  // namespace clus::model
