#pragma once
// What Windows can bring at a call, and how the library brings it about for `clusctl explore`.
// docs/guides/explore.md has the names of the disturbances.
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "api/trace/prototype.hpp"
#include "api/trace/record.hpp"
#include "api/trace/watch.hpp"

namespace clus::api::trace {

// A buffer for a value that somebody else can make longer at any time. Sizes are in the unit of its function.
struct GrowingBuffer {
  std::uint32_t capacity;  // 0: the call only asks for the size
  std::uint32_t* size;     // where the call stores what it needs
};

// A call of the program, before it is made.
struct PlannedCall {
  // `arguments` are those of its record.
  PlannedCall(std::string_view its_prototype, std::span<const Word> its_words, const Json& arguments);

  Prototype prototype;
  std::span<const Word> words;
  std::string kind, object;   // "node", "group" or "resource", and its name; empty: it is about none of these
  std::string control_code;   // its name, if the call has one
  std::string last_new_node;  // of a cluster that the call creates
  std::string computer;       // that a shutdown or a command for a service is about
  std::optional<GrowingBuffer> buffer;
  bool changes_cluster = false, drains = false, opens_local_cluster = false;
};

// Returns whether the call fails while the connection is lost.
bool needs_connection(const PlannedCall& call);

// Marks the state folder of a fixture, so that all processes of the run disturb it.
void allow_disturbances(const std::string& state_folder);

// Returns the names of the disturbances that are possible at this call.
std::vector<std::string> disturbances_of(const PlannedCall& call);

// What remains to be done to the call itself.
struct Interference {
  std::uint32_t error = 0;  // with which it fails; 0: it goes its own way
  bool takes_effect = false;
};

// Brings about one of those disturbances. Returns nothing if the state of the cluster does not allow it, or if the
// program has left `state_folder` for clusters that are not a fixture's. Adds to the record what has to be undone.
std::optional<Interference> disturb(const PlannedCall& call, const std::string& name, const std::string& state_folder,
                                    Json& record);

}  // namespace clus::api::trace
