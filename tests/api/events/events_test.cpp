// Walks tests/data/events.tsv: each event is brought about, and must carry what the table says, although it is read
// only when its cluster is gone.
#include <algorithm>

#include "play.hpp"

namespace clus::test {
namespace {

struct EventRow {
  int kind;  // of the port
  DWORD object_type, flag;
  std::string_view flag_name, name, id, parent, type, buffer;
};
void PrintTo(const EventRow& row, std::ostream* out) { *out << row.flag_name; }

constexpr EventRow kEventRows[] = {
#include "events.inc"
};

// A port takes these flags, but nothing raises them. docs/reference/differences.md says why.
constexpr std::string_view kNeverRaised[] = {
    "CLUSTER_CHANGE_RESOURCE_TERMINAL_STATE_V2", "CLUSTER_RESOURCE_TYPE_SPECIFIC_V2",
    "CLUSTER_CHANGE_SPACEPORT_CUSTOM_PNP_V2",    "CLUSTER_CHANGE_UPGRADE_NODE_PREPARE",
    "CLUSTER_CHANGE_UPGRADE_NODE_COMMIT",        "CLUSTER_CHANGE_UPGRADE_NODE_POSTCOMMIT"};

bool is_never_raised(const EventRow& row) {
  return std::find(std::begin(kNeverRaised), std::end(kNeverRaised), row.flag_name) != std::end(kNeverRaised);
}

std::vector<Play> plays_of(const EventRow& row) {
  std::vector<Play> plays;
  for (const auto& part : {plays_of_cluster(), plays_of_groups()})
    for (const Play& play : part)
      if (row.flag_name == play.flag || (play.first_bit && row.flag_name == play.first_bit)) plays.push_back(play);
  return plays;
}

bool is_subtree(const EventRow& row) { return row.flag_name.find("SUBTREE") != std::string_view::npos; }

// SUBTREE is never told itself. It extends the flag for values, which comes in its place.
DWORD told_flag(const EventRow& row) {
  if (!is_subtree(row)) return row.flag;
  return row.kind == 1 ? DWORD{CLUSTER_CHANGE_REGISTRY_VALUE} : DWORD{CLUSTER_CHANGE_REGISTRY_VALUE_V2};
}

void register_for(const EventRow& row, HCHANGE port, HANDLE handle, bool is_key) {
  const DWORD flags = row.flag | told_flag(row);
  if (row.kind == 2) return done(RegisterClusterNotifyV2(port, {row.object_type, flags}, handle, 7));
  DWORD beside = 0;  // HANDLE_CLOSE needs a bit of the handle's object
  if (row.flag == static_cast<DWORD>(CLUSTER_CHANGE_HANDLE_CLOSE))
    beside = is_key ? CLUSTER_CHANGE_REGISTRY_NAME : CLUSTER_CHANGE_GROUP_DELETED;
  done(RegisterClusterNotify(port, flags | beside, handle, 7));
}

// Returns what the port is told in one play, and what it should be told.
std::pair<std::vector<ToldV2>, Content> heard_in(const EventRow& row, const Play& play) {
  World world;
  world.set_up();
  const Port port(row.kind == 1 ? CreateClusterNotifyPort(kNoPort, kNoCluster, 0, 0)
                                : CreateClusterNotifyPortV2(kNoPort, kNoCluster, nullptr, 0, 0));
  const bool is_key = std::string_view(play.flag).find("REGISTRY") != std::string_view::npos;
  const auto listen_to = [&](HANDLE handle) { register_for(row, port.get(), handle, is_key); };
  Scene scene{world, [&] { listen_to(world.cluster()); }, listen_to};
  Content content = play.play(scene);
  const AsTestKit may_destroy_roles;
  if (!scene.keeps_cluster) done(DestroyCluster(world.cluster(), nullptr, nullptr, FALSE));
  return {row.kind == 1 ? heard_by_first_kind(port.get()) : heard_by(port.get()), std::move(content)};
}

// The play must agree with the table on whether there is anything.
void expect_as_in_table(std::string_view column, const std::string& expected) {
  if (column == "empty") {
    EXPECT_EQ(expected, "");
  } else if (column != "not told" && column.find("if there is one") == std::string_view::npos &&
             column.find("empty") == std::string_view::npos &&
             column.find("so in the table") == std::string_view::npos) {
    EXPECT_NE(expected, "") << column;
  }
}

ToldV2 event_for(const EventRow& row, const Content& content) {
  if (row.kind == 1) {
    const bool names_cluster = row.name == "the cluster" || row.object_type == CLUSTER_OBJECT_TYPE_QUORUM;
    return {.key = 7, .flag = told_flag(row), .name = names_cluster ? "C1" : content.name};
  }
  if (!is_subtree(row)) {
    expect_as_in_table(row.name, content.name);
    expect_as_in_table(row.id, content.id);
    expect_as_in_table(row.parent, content.parent);
    expect_as_in_table(row.type, content.type);
    expect_as_in_table(row.buffer, content.buffer);
  }
  return {kSuccess,      7, row.object_type, told_flag(row), content.id, content.parent, content.name, content.type,
          content.buffer};
}

// What might raise an event that never comes: a resource runs and fails, and the cluster is upgraded.
Content ordinary_life(Scene& scene) {
  scene.listen();
  scene.world.failed();
  done(ClusterUpgradeFunctionalLevel(scene.world.cluster(), TRUE, nullptr, nullptr));
  return {};
}

class Events : public testing::TestWithParam<EventRow> {};

TEST_P(Events, carry_what_those_of_a_real_cluster_do) {
  const EventRow& row = GetParam();
  if (is_never_raised(row)) {
    EXPECT_EQ(heard_in(row, {"", nullptr, ordinary_life}).first, std::vector<ToldV2>());
    return;
  }
  const auto plays = plays_of(row);
  ASSERT_FALSE(plays.empty()) << "nothing brings this event about";
  for (const Play& play : plays) {
    const auto [heard, content] = heard_in(row, play);
    const ToldV2 expected = event_for(row, content);
    ASSERT_FALSE(heard.empty()) << play.flag;
    EXPECT_EQ(heard.front(), expected) << play.flag;
  }
}
INSTANTIATE_TEST_SUITE_P(table, Events, testing::ValuesIn(kEventRows));

}  // namespace
}  // namespace clus::test
