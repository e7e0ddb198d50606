// A random script of commands and faults gives the same owners and states in every run, also beside three programs that
// read and watch with another configuration.
//
// Wall time decides nothing. Whatever a command begins ends within some milliseconds of the cluster's own time, and the
// next command waits for that. Nothing is retried later, and the periods that count failures outlast a run.
#include <chrono>
#include <cstdlib>
#include <list>
#include <random>
#include <set>

#include "../api/running_fixture.hpp"
#include "../child.hpp"
#include "engine/stored_faults.hpp"

namespace clus::test {
namespace {

// One run of the script, in a state folder of its own.
class ScriptRun : public RunningTest {
 public:
  void TestBody() override {}

  // Returns what the cluster shows after each command.
  std::vector<std::string> play(int commands, bool with_readers) {
    std::vector<std::string> pictures;
    set_up();
    if (with_readers) start_readers();
    while (!HasFailure() && static_cast<int>(pictures.size()) < commands) {
      const DWORD code = command();
      wait_for_rest();
      pictures.push_back("code " + std::to_string(code == kPending ? kSuccess : code) + '\n' + picture());
    }
    for (Child& reader : readers_)
      EXPECT_TRUE(wait_until([&] { return std::atoi(reader.ask("").c_str()) > 0; })) << "a reader has seen nothing";
    return pictures;
  }

 private:
  static constexpr std::size_t kNodes = 4;
  static constexpr DWORD kNever = 0xFFFFFFFF, kHour_ms = 3'600'000;

  std::size_t pick(std::size_t count) { return static_cast<std::size_t>(script_() % count); }
  static std::string node_name(std::size_t index) { return "N" + std::to_string(index + 1); }

  void keep(Resource resource, std::string name) {
    set(resource, "RestartDelay", 2);
    set(resource, "RestartPeriod", kHour_ms);
    set(resource, "RetryPeriodOnFailure", kNever);
    set(resource, "LooksAlivePollInterval", 3);
    set(resource, "PendingTimeout", 12);
    set(resource, "DeadlockTimeout", 15);
    resources_.push_back(std::move(resource));
    resource_names_.push_back(std::move(name));
  }

  void set_up() {
    configure(R"({"timeouts": {"online_ms": 2, "offline_ms": 1}})");
    Request request("C1", numbered("N", kNodes), {{"10.0.0.10", 24}});
    cluster_ = create(request);
    ASSERT_NE(cluster_, nullptr) << GetLastError();
    set_number(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS), "QuarantineThreshold", 0);  // a quarantine lasts hours
    auto opened = engine::Engine::open(config::system_environment());
    ASSERT_TRUE(opened);
    engine_ = *opened;
    views_ = engine_->views(*engine_->find("C1"));
    for (std::size_t i = 0; i < kNodes; ++i) nodes_.push_back(node(node_name(i)));
    for (const char* name : {"Cluster Group", "Available Storage"})
      groups_.emplace_back(OpenClusterGroup(cluster_.get(), wide(name).c_str()));
    for (const char* name : {"Cluster IP Address", "Cluster Name"})
      keep(Resource(OpenClusterResource(cluster_.get(), wide(name).c_str())), name);
    for (const char* name : {"Web", "Mail", "Files", "Db"}) add_group(name);
    wait_for_rest();
  }

  void add_group(const std::string& name) {
    const Group& group = groups_.emplace_back(new_group(name));
    set(group, "FailoverThreshold", 30);
    for (const char* part : {" Data", " App"}) keep(new_resource(group, name + part), name + part);
    EXPECT_EQ(AddClusterResourceDependency(resources_.back().get(), resources_[resources_.size() - 2].get()), kSuccess);
    const DWORD code = OnlineClusterGroup(group.get(), nullptr);
    EXPECT_TRUE(code == kSuccess || code == kPending) << code;
  }

  // By their configuration everything is slow, and fails.
  void start_readers() {
    const std::string own = utf8(folder_ / "config.json");
    const std::string other = folder_.write("other.json", R"({"timeouts": {"online_ms": 900, "offline_ms": 700},
                                                             "scenario": {"resources": {"*": {"status": 31}}}})");
    set_variable("CLUSAPI_CONFIG", &other);
    for (const char* mode : {"poll", "open", "watch"})
      EXPECT_NE(readers_.emplace_back(std::vector<std::string>{CLUS_SAME_READER, mode}).ask(""), "") << mode;
    set_variable("CLUSAPI_CONFIG", &own);
  }

  // It looks seldom, so that the readers do most of what is due when there are any.
  void wait_for_rest() {
    for (int looks = 0; views_; ++looks) {
      const auto view = looks == 0 ? views_->get(engine_->model()) : engine_->look(*views_);
      ASSERT_TRUE(view);
      if ((*view)->next_due_ms == 0) return;
      ASSERT_LT(looks, 5'000) << "the cluster does not come to rest";
      std::this_thread::sleep_for(std::chrono::milliseconds(12));
    }
  }

  // Two nodes stay up, so the quorum is never lost.
  DWORD lose_or_bring_back(std::size_t index) {
    auto opened = faults();
    if (!opened) return to_win32(opened.error());
    if (down_.size() == 2) index = *down_.begin();
    if (down_.erase(index) != 0) return to_win32(opened->bring_back(node_name(index)).error());
    down_.insert(index);
    return to_win32(opened->lose(node_name(index)).error());
  }

  DWORD drain_or_resume(HNODE chosen, CLUSTER_NODE_RESUME_FAILBACK_TYPE failback) const {
    for (const Node& each : nodes_)
      if (GetClusterNodeState(each.get()) == ClusterNodePaused) return ResumeClusterNodeEx(each.get(), failback, 0);
    return PauseClusterNodeEx(chosen, TRUE, 0, nullptr);
  }

  DWORD add_some_fault(std::size_t resource, std::size_t on) {
    using clus::faults::Step;
    constexpr Step kSteps[] = {Step::Start, Step::Start, Step::Health, Step::Health, Step::Stop, Step::Terminate};
    clus::faults::Fault fault{.name = resource_names_[resource]};
    if (pick(3) == 0) fault = {.kind = clus::faults::Kind::Type, .name = "Generic Application"};
    fault.step = kSteps[pick(std::size(kSteps))];
    fault.times = static_cast<std::uint32_t>(pick(5));
    if (fault.times == clus::faults::kAlways) fault.nodes = {node_name(on)};
    const std::size_t effect = pick(5);
    if (effect == 0) fault.hangs = true;
    if (effect == 1) fault.delay_ms = 6;
    if (effect > 1) fault.status = Error::GenFailure;
    const Error error = engine::add_fault(config::system_environment(), "C1", fault).error();
    EXPECT_EQ(to_win32(error), 0U);
    return to_win32(error);
  }

  DWORD prefer(const Group& group, std::size_t first) {
    set(group, "AutoFailbackType", 1);
    wait_for_rest();
    HNODE preferred[] = {nodes_[first].get(), nodes_[(first + 1) % kNodes].get()};
    return SetClusterGroupNodeList(group.get(), 2, preferred);
  }

  DWORD command() {
    const Group& group = groups_[pick(groups_.size())];
    const std::size_t r = pick(resources_.size()), n = pick(kNodes);
    const HRESOURCE resource = resources_[r].get();
    const HNODE chosen = nodes_[n].get();
    const std::vector<std::function<DWORD()>> commands = {
        [&] { return OnlineClusterGroup(group.get(), nullptr); },
        [&] { return OnlineClusterGroup(group.get(), chosen); },
        [&] { return OfflineClusterGroup(group.get()); },
        [&] { return MoveClusterGroup(group.get(), chosen); },
        [&] { return MoveClusterGroup(group.get(), nullptr); },
        [&] { return OnlineClusterResource(resource); },
        [&] { return RestartClusterResource(resource, 0); },
        [&] { return FailClusterResource(resource); },
        [&] { return drain_or_resume(chosen, FailbackGroupsImmediately); },
        [&] { return drain_or_resume(chosen, FailbackGroupsPerPolicy); },
        [&] { return prefer(group, n); },
        [&] { return lose_or_bring_back(n); },
        [&] { return lose_or_bring_back(n); },
        [&] { return add_some_fault(r, n); },
        [&] { return add_some_fault(r, n); },
        [&] { return DWORD{to_win32(engine::clear_faults(config::system_environment(), "C1", {}).error())}; },
    };
    return commands[pick(commands.size())]();
  }

  std::string picture() const {
    std::string text = "nodes";
    for (const Node& each : nodes_) text += ' ' + std::to_string(GetClusterNodeState(each.get()));
    text += "\ngroups";
    for (const Group& group : groups_) text += ' ' + owner(group) + '=' + std::to_string(state(group));
    text += "\nresources";
    for (const Resource& resource : resources_) text += ' ' + std::to_string(state(resource));
    return text;
  }

  std::mt19937_64 script_{1};
  std::shared_ptr<engine::Engine> engine_;
  std::shared_ptr<model::ViewCache> views_;
  std::vector<Node> nodes_;
  std::vector<Group> groups_;
  std::vector<Resource> resources_;
  std::vector<std::string> resource_names_;
  std::set<std::size_t> down_;
  std::list<Child> readers_;
};

// Every second run has the readers.
void expect_same_runs(int commands, int runs) {
  const std::vector<std::string> first = ScriptRun().play(commands, false);
  ASSERT_GT(std::set(first.begin(), first.end()).size(), first.size() / 3) << "the script changes too little";
  for (int run = 2; run <= runs; ++run) {
    const std::vector<std::string> other = ScriptRun().play(commands, run % 2 == 0);
    ASSERT_EQ(other.size(), first.size());
    for (std::size_t i = 0; i < first.size(); ++i)
      ASSERT_EQ(other[i], first[i]) << "run " << run << ", command " << i + 1;
  }
}

TEST(SameScript, of_60_commands_gives_the_same_cluster_in_four_runs) { expect_same_runs(60, 4); }

TEST(SameScript, of_200_commands_gives_the_same_cluster_in_twenty_runs) { expect_same_runs(200, 20); }

}  // namespace
}  // namespace clus::test
