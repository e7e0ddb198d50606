#pragma once
// The result of one run of the command, with one disturbance or none.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "explore/streams.hpp"
#include "json.hpp"

namespace clusctl::explore {

inline constexpr const char* kUndisturbed = "none";
inline constexpr unsigned long kFirstTimeout_ms = 60'000;

struct CallSite {
  std::string function;  // of the API; empty: there is no call
  Json place;            // see config/exploration.hpp
};

inline bool is_cmdlet(const Json& place) { return place.is_object() && place.value("cmdlet", false); }

// Returns what the author of the program has called: a cmdlet, a request of WMI, or else the function.
std::string called_name(const CallSite& site);

struct Finding {
  std::string kind;  // one of finding_kinds()
  std::string text;
  CallSite site{};
  Lines details{};
  std::set<std::string> symptoms{};  // by which causes.hpp recognizes it at other places
  bool is_doubtful = false;
  std::string topic{};  // a part of the id that tells apart the kinds of harm at one place

  // From Places::locate():
  std::string id{};  // equal findings have the same
  std::string place{}, short_place{};
  std::string earlier_id{};  // as 0.3.0 wrote it, for --suppress
};

std::vector<std::string> finding_kinds();

// What a run is compared by.
struct Observation {
  struct Fact {
    std::string kind, value;  // see the operation "test snapshot"
  };
  // What the program did on its way: see conduct.hpp.
  enum class Action { Shutdown, Interruption, Offline, Overlap };
  using Actions = std::map<std::pair<Action, std::string>, Lines>;  // by computer or role; a sentence for each time

  Lines output, errors;
  Actions actions;
  std::map<std::string, Fact> facts;                         // of the clusters at the end, by subject
  std::set<std::pair<std::string, std::uint32_t>> failures;  // functions with their errors
  bool has_retried = false, has_made_changes = false;
  bool has_outwaited = false;  // a node that stayed away was brought back, because the program still ran

  void add_facts(const Json& snapshot, const std::string& suffix = {});
};

struct Trial {
  std::string disturbance;
  bool disturbed = false;  // its call has come, and it was possible
  bool interrupted = false;
  int status = 0;  // of the command
  unsigned long milliseconds = 0;
  std::vector<Finding> findings, doubts;
  CallSite site;  // of the disturbance
  Lines last_output;
  Observation seen;
  bool is_settled = false;  // no further undisturbed run can change its verdict, so `seen` is dropped

  // Only of an undisturbed run:
  std::size_t calls = 0;
  bool truncated = false;  // there were more
  std::vector<std::string> disturbances;
  std::vector<Finding> harm;  // see conduct.hpp
};

bool has_kind(const Trial& trial, std::initializer_list<std::string_view> kinds);

std::string name_of_disturbance(const Trial& trial);

// Returns whether a disturbance of that name affects neither the cluster nor any later call.
bool fails_one_call(const std::string& name);

// The first is for users. The other two pass a whole trial between processes.
Json json_of(const Trial& trial);
Json whole_json_of(const Trial& trial);
Trial trial_of(const Json& json);

Json json_of(const Finding& finding);

}  // namespace clusctl::explore
