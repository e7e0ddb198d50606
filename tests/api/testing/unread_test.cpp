// Results do not depend on who reads. A seed gives a script of events, waits and calls of the exports that change a
// cluster. It is played twice: with reads after every step, and with none. CLUS_SEED chooses the first seed, and
// CLUS_SEEDS how many are played.
//
// "clock advance" applies what becomes due, so only a real wait leaves changes overdue. The program therefore replaces
// the clocks and the sleep of the C library: the time of day stands still, except in a sleep, which returns at once.
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <ctime>
#include <deque>
#include <random>
#include <tuple>
#include <type_traits>

#include "../../lifecycle/seed.hpp"
#include "../cluster/setup_lab.hpp"
#include "faults/conditions.hpp"

namespace {

constexpr std::int64_t kFirstTime_ms = 1'800'000'000'000;
constexpr std::int64_t kShortestSleep_ms = 250;  // so that a function that waits for a group polls only a few times
std::atomic<std::int64_t> slept_ms{0};

}  // namespace

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's names are reserved
extern "C" __attribute__((visibility("default"))) int clock_gettime(clockid_t clock, timespec* time) noexcept {
  if (clock == CLOCK_REALTIME) {
    const std::int64_t now_ms = kFirstTime_ms + slept_ms;
    *time = {now_ms / 1'000, now_ms % 1'000 * 1'000'000};
    return 0;
  }
  const auto result = static_cast<int>(syscall(SYS_clock_gettime, clock, time));
  if (clock == CLOCK_MONOTONIC) time->tv_sec += slept_ms / 1'000;
  return result;
}

extern "C" __attribute__((visibility("default"))) int nanosleep(const timespec* time, timespec* /*left*/) {
  slept_ms += std::max<std::int64_t>(time->tv_sec * 1'000 + time->tv_nsec / 1'000'000, kShortestSleep_ms);
  return 0;
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)

namespace clus::test {
namespace {

template <class T, class... All>
constexpr bool kIsOneOf = (std::is_same_v<T, All> || ...);

// Random arguments of every type. The same seed draws the same ones, whatever has become of the objects.
struct RandomArguments {
  explicit RandomArguments(unsigned seed) : random(seed) {}

  std::size_t below(std::size_t limit) { return random() % limit; }
  template <class List>
  auto one_of(const List& all) {
    return *(std::begin(all) + static_cast<std::ptrdiff_t>(below(std::size(all))));
  }

  LPCWSTR text() {
    const auto has = [&](std::string_view part) { return function.find(part) != std::string_view::npos; };
    const char* chosen = one_of(std::array{"Web", "New", "C2"});
    if (has("AffinityRule")) chosen = "Rule";
    if (has("AddClusterNode")) chosen = "N4";
    if (has("Expression")) chosen = one_of(std::array{"", "[App]", "[Web]"});
    if (has("Quorum")) chosen = "";
    if (has("CreateClusterResource") && texts.size() == 1) chosen = "Generic Service";
    return texts.emplace_back(wide(chosen)).c_str();
  }

  template <class T>
  T get() {
    if constexpr (kIsOneOf<T, HCLUSTER, HGROUP, HGROUPSET, HRESOURCE, HNETWORK, HKEY, HREGBATCH, PCREATE_CLUSTER_CONFIG,
                           PCREATE_CLUSTER_NAME_ACCOUNT, PCLUSTER_CREATE_GROUP_INFO>) {
      return one_of(std::get<std::vector<T>>(objects));
    } else if constexpr (std::is_same_v<T, HNODE>) {
      return below(4) == 0 ? nullptr : one_of(nodes);
    } else if constexpr (std::is_same_v<T, HNODE*>) {
      return &nodes[below(nodes.size())];
    } else if constexpr (std::is_same_v<T, LPCWSTR>) {
      return text();
    } else if constexpr (std::is_same_v<T, BOOL> || std::is_enum_v<T>) {
      return static_cast<T>(below(2));
    } else if constexpr (std::is_integral_v<T>) {
      return static_cast<T>(below(8) == 0 ? 1 : 0);
    } else if constexpr (!std::is_pointer_v<T> || kIsOneOf<T, void*, BYTE*> ||
                         std::is_function_v<std::remove_pointer_t<T>>) {
      return T{};
    } else {
      buffer = {};
      return static_cast<T>(static_cast<void*>(buffer.data()));
    }
  }

  template <class... T>
  using Lists = std::tuple<std::vector<T>...>;
  Lists<HCLUSTER, HGROUP, HGROUPSET, HRESOURCE, HNETWORK, HKEY, HREGBATCH, PCREATE_CLUSTER_CONFIG,
        PCREATE_CLUSTER_NAME_ACCOUNT, PCLUSTER_CREATE_GROUP_INFO>
      objects;
  std::vector<HNODE> nodes;
  std::mt19937 random;
  std::string_view function;
  std::deque<Text> texts;  // of the present call
  alignas(std::max_align_t) std::array<char, 1024> buffer{};
};

template <class Returned, class... Parameters>
DWORD call_at_random(Returned (*function)(Parameters...), RandomArguments& arguments) {
  arguments.texts.clear();
  const Returned result = std::apply(function, std::tuple<Parameters...>{arguments.get<Parameters>()...});
  if constexpr (std::is_pointer_v<Returned>)
    return result ? kSuccess : GetLastError();
  else
    return static_cast<DWORD>(result);
}

struct Export {
  std::string_view name;
  DWORD (*call)(RandomArguments&);
};

// Returns the exports that exports.def marks as writing.
std::vector<Export> writing_exports() {
  std::vector<Export> all{
#define IMPLEMENTED(Name) {#Name, [](RandomArguments& arguments) { return call_at_random(Name, arguments); }},
#define IMPLEMENTED_ON_X64(Name)  // aliases
#define NOT_IMPLEMENTED(Name)
#include "exported_names.inc"
  };
  std::erase_if(all, [](const Export& each) { return !faults::changes_cluster(each.name); });
  return all;
}

// Removes the random IDs, and the order that follows from them.
void drop_ids(Json& json) {
  constexpr std::size_t kGuidLength = 36;  // the group of a CSV is named after its ID
  if (json.is_string() && json.get<std::string>().size() == kGuidLength) json = "ID";
  if (!json.is_structured()) return;
  for (Json& each : json) drop_ids(each);
  if (json.is_array()) std::sort(json.begin(), json.end());
}

// One run of a script, in a state folder of its own.
class Script : public SetupLab {
 public:
  Script(unsigned seed, bool reads) : arguments_(seed), seed_(seed), reads_(reads) {
    slept_ms = 0;
    configure(R"({"disks": [{"signature": 4096}, {"signature": 8192}]})");
  }
  ~Script() override {
    std::ignore = cluster_.release();
    request("test end");
  }
  void TestBody() override {}

  // Returns each step with its result, and then the final state.
  Names play() {
    constexpr int kRounds = 5;
    static const std::vector<Export> kExports = writing_exports();
    set_up();
    for (int round = 0; round < kRounds && !HasFailure(); ++round) {
      happen();
      wait(arguments_.one_of(std::array{0, 700, 2'500, 7'000, 15'000, 15'000, 45'000, 700'000}));
      // The first call takes each export in turn. Of the others, many are of those that end or need no quorum.
      const char* const favoured = arguments_.one_of(kFavoured);
      const Export drawn = arguments_.one_of(kExports);
      if (round == 0)
        call(kExports[seed_ % kExports.size()]);
      else if (arguments_.below(4) == 0)
        call(*std::ranges::find(kExports, favoured, &Export::name));
      else if (arguments_.below(4) == 0)
        ask_or_control();
      else
        call(drawn);
    }
    wait(20'000);
    story_.push_back(picture().dump(1));
    return story_;
  }

  // Changes nothing but the time.
  void wait(int ms) {
    slept_ms += ms;
    note("wait", static_cast<DWORD>(ms));
  }

  using SetupLab::cluster_, SetupLab::form, SetupLab::request, SetupLab::resource;

 private:
  static constexpr std::array kFavoured{"DestroyCluster", "SetClusterName", "EvictClusterNode", "PauseClusterNodeEx",
                                        "MoveClusterGroupEx"};

  template <class T>
  void offer(T object) {
    std::get<std::vector<T>>(arguments_.objects).push_back(object);
  }

  // Opens every handle now, because opening is a read.
  void set_up() {
    ASSERT_EQ(form("C1", {"N1", "N2", "N3"}), kSuccess);
    slept_ms += 60'000;
    if (arguments_.below(2) == 0) cluster_ = open("N2");
    HCLUSTER cluster = cluster_.get();
    offer(cluster);
    for (const char* name : {"N1", "N2", "N3"}) arguments_.nodes.push_back(node(name).release());
    for (const char* name : {"Web", "Db"}) {
      if (name[0] == 'D' ? arguments_.below(2) == 0 : arguments_.below(4) == 0) continue;
      Group role = new_group(name);
      offer(new_resource(role, name[0] == 'D' ? "Data" : "App").release());
      OnlineClusterGroup(role.get(), arguments_.one_of(arguments_.nodes));
      offer(role.release());
    }
    offer(group("Cluster Group").release());
    for (const char* name : {"Cluster Name", "Cluster Disk 1"}) offer(resource(name).release());
    for (const char* name : {"Set 1", "Set 2"}) offer(CreateClusterGroupSet(cluster, wide(name).c_str()));
    offer(OpenClusterNetwork(cluster, wide("Cluster Network 1").c_str()));
    HKEY key = GetClusterKey(cluster, KEY_ALL_ACCESS);
    offer(key);
    HREGBATCH batch = nullptr;
    ASSERT_EQ(ClusterRegCreateBatch(key, &batch), 0);
    ClusterRegBatchAddCommand(batch, CLUSREG_CREATE_KEY, wide("Batch").c_str(), 0, nullptr, 0);
    offer(batch);
    account_.dwVersion = CLUSAPI_VERSION;
    account_.lpszClusterName = rival_.name.c_str();
    offer(&account_);
    offer(&rival_.config);
    offer(PCLUSTER_CREATE_GROUP_INFO{});
  }

  void happen() {
    const std::string name = arguments_.one_of(numbered("N", 3));
    const auto send = [&](const char* operation, const Json& arguments) {
      Json answer;
      note(operation + arguments.dump(), try_request(operation, arguments, "N1", answer));
    };
    switch (arguments_.below(10)) {
      case 0:
        return send("computer off", {{"name", name}});
      case 1:
        return send("computer off", {{"name", name}, {"graceful", true}});
      case 2:
        return send("computer on", {{"name", name}});
      case 3:
        return send("computer reboot", {{"name", name}});
      case 4:
      case 5:
        for (const char* each : {"N1", "N2", "N3"}) send("computer reboot", {{"name", each}});
        return;
      case 6:
        return send("clock advance", {{"ms", 1'500}});
      case 7:
        return send("fault add", {{"resource", "App"}, {"error", ERROR_DISK_FULL}, {"times", 2}});
      case 8:
        return note("fail", FailClusterResource(arguments_.get<HRESOURCE>()));
      default:
        return note("restart", RestartClusterResource(arguments_.get<HRESOURCE>(), 0));
    }
  }

  void call(const Export& function) {
    arguments_.function = function.name;
    note(std::string(function.name), function.call(arguments_));
  }

  // The functions that take a name instead of a handle, and a control code that changes something.
  void ask_or_control() {
    const Text name = wide(arguments_.one_of(std::array{"C1", "C2", "New", "Web", "N1", "N2"}));
    const std::size_t kind = arguments_.below(3);
    if (kind == 0) return note("OpenCluster " + narrow(name.c_str()), OpenCluster(name.c_str()) ? 0 : GetLastError());
    if (kind == 1) {
      DWORD found = 0;
      const DWORD code = GetNodeClusterState(name.c_str(), &found);
      return note("GetNodeClusterState " + narrow(name.c_str()), code == kSuccess ? found : code);
    }
    std::string weight = list({number("NodeWeight", 0)});
    note("ClusterNodeControl",
         ClusterNodeControl(arguments_.one_of(arguments_.nodes), nullptr, CLUSCTL_NODE_SET_COMMON_PROPERTIES,
                            weight.data(), static_cast<DWORD>(weight.size()), nullptr, 0, nullptr));
  }

  void note(const std::string& step, DWORD result) {
    story_.push_back(step + " = " + std::to_string(result));
    if (reads_) picture();
  }

  static Json picture() {
    Json all = {request("cluster list")};
    for (const Json& each : Json(all[0]))
      all.push_back(request("cluster show", {{"id", each.at("id")}, {"with", {"groups", "resources"}}}));
    all.push_back(request("computer list"));
    drop_ids(all);
    return all;
  }

  RandomArguments arguments_;
  const unsigned seed_;
  const bool reads_;
  Names story_;
  Request rival_{"C2", {"N4"}, {{"10.1.0.11", 24}}};
  CREATE_CLUSTER_NAME_ACCOUNT account_{};
};

class Unread : public testing::TestWithParam<unsigned> {};

TEST_P(Unread, changes_give_the_results_of_read_ones) {
  const Names read = Script(GetParam(), true).play();
  const Names unread = Script(GetParam(), false).play();
  const auto [with_reads, without] = std::ranges::mismatch(read, unread);
  if (with_reads == read.end() || without == unread.end()) return;
  EXPECT_EQ(*with_reads, *without) << "CLUS_SEED=" << GetParam() << ", after "
                                   << Json(Names(read.begin(), with_reads)).dump(1);
}

const unsigned kFirstScript = lifecycle::variable_or("CLUS_SEED", 0);
const unsigned kScripts = lifecycle::variable_or("CLUS_SEEDS", static_cast<unsigned>(writing_exports().size()));
INSTANTIATE_TEST_SUITE_P(seed, Unread, testing::Range(kFirstScript, kFirstScript + kScripts),
                         testing::PrintToStringParamName());

TEST(Overdue, return_of_the_nodes_lets_the_first_call_destroy_the_cluster) {
  Script script(0, false);
  ASSERT_EQ(script.form("C1", {"N1", "N2"}), kSuccess);
  for (const char* name : {"N1", "N2"}) Script::request("computer reboot", {{"name", name}});
  script.wait(5'000);
  EXPECT_EQ(open("C1"), nullptr);
  script.wait(60'000);
  EXPECT_EQ(destroy(script.cluster_), kSuccess);
}

TEST(Overdue, shutdown_shows_in_the_first_state_of_the_computer) {
  Script script(0, false);
  ASSERT_EQ(script.form("C1", {"N1", "N2", "N3"}), kSuccess);
  Script::request("computer off", {{"name", "N3"}, {"graceful", true}});
  script.wait(60'000);
  DWORD state = 0;
  EXPECT_EQ(GetNodeClusterState(wide("N3").c_str(), &state), DWORD{RPC_S_SERVER_UNAVAILABLE});
}

TEST(Overdue, start_of_the_name_lets_the_first_call_open_a_renamed_cluster) {
  Script script(0, false);
  ASSERT_EQ(script.form("C1", {"N1"}), kSuccess);
  SetClusterName(script.cluster_.get(), wide("C2").c_str());
  RestartClusterResource(script.resource("Cluster Name").get(), 0);
  script.wait(60'000);
  EXPECT_NE(open("C2"), nullptr);
}

}  // namespace
}  // namespace clus::test
