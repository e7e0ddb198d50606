#include "items.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

namespace clus::campaign {
namespace {

using lifecycle::kApi;
using lifecycle::wide;

constexpr char kNone[] = "none", kThere[] = "there", kTorn[] = "torn";
constexpr char kShared[] = "shared", kNumber[] = "n", kSecond[] = "\\second";

bool is_odd(unsigned nth) { return nth % 2 == 1; }

// ---- registry ----------------------------------------------------------------------------------------------------------

// The number and as many letters as depend on it: some values are longer than a page of the database.
std::string data_of(unsigned nth) {
  const std::size_t length = nth % 50 == 49 ? 100'000 : nth * 37 % 900;
  return std::to_string(nth) + ":" + std::string(length, static_cast<char>('a' + nth % 26));
}

std::string read(const Session& session, const std::string& path) {
  const Key key(session, path);
  if (!key) return kNone;
  std::string data(110'000, '\0');
  auto size = static_cast<DWORD>(data.size());
  const LONG error =
      ClusterRegQueryValue(key.handle(), wide(kNumber).c_str(), nullptr, reinterpret_cast<BYTE*>(data.data()), &size);
  if (error == ERROR_FILE_NOT_FOUND) return kNone;
  if (error != ERROR_SUCCESS) fail("reading " + path, static_cast<DWORD>(error));
  data.resize(size);
  const std::string number = data.substr(0, data.find(':'));
  const bool whole = !number.empty() && number.size() < 10 && std::all_of(number.begin(), number.end(), ::isdigit);
  return whole && data == data_of(static_cast<unsigned>(std::stoul(number))) ? number : kTorn;
}

class Batch {
 public:
  explicit Batch(const Session& session) { error_ = ClusterRegCreateBatch(session.root(), &batch_); }
  Batch(const Batch&) = delete;
  Batch& operator=(const Batch&) = delete;
  ~Batch() {
    if (batch_) ClusterRegCloseBatch(batch_, FALSE, nullptr);
  }
  Batch& add(CLUSTER_REG_COMMAND command, const std::string& name, const std::string& data = {}) {
    if (error_ == ERROR_SUCCESS)
      error_ = ClusterRegBatchAddCommand(batch_, command, wide(name).c_str(), REG_BINARY, data.data(),
                                         static_cast<DWORD>(data.size()));
    return *this;
  }
  DWORD commit() {
    if (error_ == ERROR_SUCCESS) error_ = ClusterRegCloseBatch(std::exchange(batch_, nullptr), TRUE, nullptr);
    return static_cast<DWORD>(error_);
  }

 private:
  HREGBATCH batch_ = nullptr;
  LONG error_ = ERROR_SUCCESS;
};

DWORD set_value(const Session& session, const std::string& item, unsigned nth) {
  const Key key(session, item, Key::Missing::Create);
  const std::string data = data_of(nth);
  return ClusterRegSetValue(key.handle(), wide(kNumber).c_str(), REG_BINARY, reinterpret_cast<const BYTE*>(data.data()),
                            static_cast<DWORD>(data.size()));
}

DWORD set_pair(const Session& session, const std::string& item, unsigned nth) {
  return Batch(session)
      .add(CLUSREG_CREATE_KEY, item)
      .add(CLUSREG_SET_VALUE, kNumber, data_of(nth))
      .add(CLUSREG_CREATE_KEY, item + kSecond)
      .add(CLUSREG_SET_VALUE, kNumber, data_of(nth))
      .commit();
}
std::string see_pair(const Session& session, const std::string& item) {
  const std::string first = read(session, item), second = read(session, item + kSecond);
  return first == second ? first : first + " and " + second;
}

DWORD make_or_delete_key(const Session& session, const std::string& item, unsigned nth) {
  if (is_odd(nth))
    return Batch(session).add(CLUSREG_CREATE_KEY, item).add(CLUSREG_SET_VALUE, kNumber, data_of(nth)).commit();
  return static_cast<DWORD>(ClusterRegDeleteKey(session.root(), wide(item).c_str()));
}

// Others change the count meanwhile: then the batch does nothing.
DWORD count_together(const Session& session, const std::string& item, unsigned nth) {
  DWORD error = ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED;
  while (error == ERROR_CLUSTER_DATABASE_UPDATE_CONDITION_FAILED) {
    const unsigned count = counted_together(session);
    const std::string path = std::string(kShared) + "\\" + kNumber;
    Batch batch(session);
    if (count == 0)
      batch.add(CLUSREG_CONDITION_NOT_EXISTS, path);
    else
      batch.add(CLUSREG_CONDITION_IS_EQUAL, path, data_of(count));
    batch.add(CLUSREG_CREATE_KEY, kShared).add(CLUSREG_SET_VALUE, kNumber, data_of(count + 1));
    error = batch.add(CLUSREG_CREATE_KEY, item).add(CLUSREG_SET_VALUE, kNumber, data_of(nth)).commit();
  }
  return error;
}

// ---- groups, nodes, clusters -------------------------------------------------------------------------------------------

DWORD make_or_delete_group(const Session& session, const std::string& item, unsigned nth) {
  const HGROUP group = is_odd(nth) ? CreateClusterGroup(session.cluster(), wide(item).c_str())
                                   : OpenClusterGroup(session.cluster(), wide(item).c_str());
  if (!group) return GetLastError();
  const DWORD error = is_odd(nth) ? DWORD{ERROR_SUCCESS} : DeleteClusterGroup(group);
  CloseClusterGroup(group);
  return error;
}
std::string see_group(const Session& session, const std::string& item) {
  const HGROUP group = OpenClusterGroup(session.cluster(), wide(item).c_str());
  if (!group && GetLastError() != ERROR_GROUP_NOT_FOUND) fail("opening group " + item, GetLastError());
  if (!group) return kNone;
  CloseClusterGroup(group);
  return kThere;
}

DWORD pause_or_resume(const Session& session, const std::string& item, unsigned nth) {
  const HNODE node = OpenClusterNode(session.cluster(), wide(item).c_str());
  if (!node) return GetLastError();
  const DWORD error = is_odd(nth) ? PauseClusterNode(node) : ResumeClusterNode(node);
  CloseClusterNode(node);
  return error;
}
std::string see_node(const Session& session, const std::string& item) {
  const int state = lifecycle::state_of(kApi, session.cluster(), item);
  if (state == ClusterNodeStateUnknown) fail("looking at node " + item, GetLastError());
  return state == ClusterNodeUp ? "up" : state == ClusterNodePaused ? "paused" : "state " + std::to_string(state);
}

lifecycle::Names nodes_of(const std::string& cluster) { return {cluster + "-1", cluster + "-2"}; }

DWORD create_or_destroy(const Session&, const std::string& item, unsigned nth) {
  const HCLUSTER cluster =
      is_odd(nth) ? lifecycle::create(kApi, item, nodes_of(item), nth % 4 == 1 ? lifecycle::ignore_progress : nullptr)
                  : lifecycle::open(kApi, item);
  if (!cluster) return GetLastError();
  const DWORD error = is_odd(nth) ? DWORD{ERROR_SUCCESS} : DestroyCluster(cluster, nullptr, nullptr, TRUE);
  CloseCluster(cluster);
  return error;
}

// On a full disk what a killed process has half created is seen, until somebody has the room to tidy it up.
std::string see_cluster(const Session&, const std::string& item) {
  const HCLUSTER cluster = lifecycle::open(kApi, item);
  if (!cluster && GetLastError() != RPC_S_SERVER_UNAVAILABLE) fail("opening cluster " + item, GetLastError());
  const DWORD error = cluster ? try_to_write(cluster) : DWORD{ERROR_SUCCESS};
  const bool whole = cluster && lifecycle::node_states(kApi, cluster) == lifecycle::all_up(nodes_of(item));
  if (cluster) CloseCluster(cluster);
  if (error == ERROR_INVALID_STATE || error == RPC_S_SERVER_UNAVAILABLE) return "half created";
  if (error != ERROR_SUCCESS) fail("writing to cluster " + item, error);
  for (const auto& node : nodes_of(item)) {
    const long state = lifecycle::host_state(kApi, node);
    if (state < 0) fail("looking for node " + node, static_cast<DWORD>(-state));
    if (state != (cluster ? ClusterStateRunning : ClusterStateNotConfigured))
      return "a node in state " + std::to_string(state);
  }
  return !cluster ? kNone : whole ? kThere : "other nodes";
}

// ---- all of them -------------------------------------------------------------------------------------------------------

std::string number_or_none(unsigned changes) { return changes == 0 ? kNone : std::to_string(changes); }
std::string there_or_none(unsigned changes) { return is_odd(changes) ? kThere : kNone; }

struct Kind {
  char letter;
  unsigned count;
  DWORD (*change)(const Session&, const std::string&, unsigned);
  std::string (*seen)(const Session&, const std::string&);
  std::string (*expected)(unsigned);
};
constexpr Kind kKinds[] = {
    {'v', 3, set_value, read, number_or_none},
    {'p', 2, set_pair, see_pair, number_or_none},
    {'k', 2, make_or_delete_key, read, [](unsigned n) { return is_odd(n) ? std::to_string(n) : std::string(kNone); }},
    {'s', 1, count_together, read, number_or_none},
    {'g', 4, make_or_delete_group, see_group, there_or_none},
    {'c', 1, create_or_destroy, see_cluster, there_or_none},
    {'n', 1, pause_or_resume, see_node, [](unsigned n) { return std::string(is_odd(n) ? "paused" : "up"); }},
};

const Kind& kind_of(const std::string& item) {
  const char letter = item.at(item.find('-') + 1);
  return *std::find_if(std::begin(kKinds), std::end(kKinds), [&](const Kind& kind) { return kind.letter == letter; });
}

}  // namespace

std::vector<std::string> items_of(const std::string& owner) {
  std::vector<std::string> items;
  for (const Kind& kind : kKinds) {
    if (kind.letter == 'n' && owner.back() != 'a') continue;  // the cluster has one for each process
    for (unsigned i = 0; i < kind.count; ++i) items.push_back(owner + "-" + kind.letter + std::to_string(i));
  }
  return items;
}

DWORD change(const Session& session, const std::string& item, unsigned nth) {
  return kind_of(item).change(session, item, nth);
}
// DestroyCluster returns an error also when the cluster is gone and something else was left undone.
bool leaves_doubt(const std::string& item, unsigned nth, DWORD error) {
  return error == ERROR_UNEXP_NET_ERR || (kind_of(item).letter == 'c' && !is_odd(nth));
}

std::string expected(const std::string& item, unsigned changes) { return kind_of(item).expected(changes); }
std::string seen(const Session& session, const std::string& item) { return kind_of(item).seen(session, item); }

unsigned counted_together(const Session& session) {
  const std::string count = read(session, kShared);
  if (count == kTorn) fail("the common count is torn", 0);
  return count == kNone ? 0 : static_cast<unsigned>(std::stoul(count));
}

}  // namespace clus::campaign
