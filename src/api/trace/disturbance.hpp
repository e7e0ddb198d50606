#pragma once
// Injects the disturbances of `clusctl explore`: errors and cluster events that an API call can encounter on Windows.
// docs/guides/explore.md lists them.
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "api/trace/prototype.hpp"
#include "api/trace/record.hpp"
#include "api/trace/watch.hpp"

namespace clus::api::trace {

// An output buffer for a value that another program can lengthen at any time. Sizes are in the API function's own unit.
struct GrowingBuffer {
  std::uint32_t capacity;  // 0 if the call only queries the size
  std::uint32_t* size;     // where the call stores the required size
};

// Describes an API call that the program is about to make.
struct PlannedCall {
  // `arguments` is the "arguments" object of the call's trace record.
  PlannedCall(std::string_view its_prototype, std::span<const Word> its_words, const Json& arguments);

  Prototype prototype;
  std::span<const Word> words;
  std::string kind, object;   // the target: "node", "group" or "resource", and its name; else empty
  std::string control_code;   // name of the control code, if any
  std::string last_new_node;  // last node in CreateCluster's configuration
  std::string computer;       // target of a shutdown or service command
  std::optional<GrowingBuffer> buffer;
  bool changes_cluster = false, drains = false, opens_local_cluster = false;
};

// Returns whether the call fails while the connection to the cluster is lost.
bool needs_connection(const PlannedCall& call);

// Marks a fixture's state folder as one in which every process of the explore run may inject disturbances.
void allow_disturbances(const std::string& state_folder);

// Returns the names of the disturbances that are possible at this call.
std::vector<std::string> disturbances_of(const PlannedCall& call);

// How a disturbance changes the result of the disturbed API call.
struct Interference {
  std::uint32_t error = 0;  // the error to return; 0 leaves the call unchanged
  bool takes_effect = false;
};

// Injects the disturbance `name` at this call, and adds to `record` what must be undone later. Returns nothing if the
// cluster's state rules it out, or if the program uses neither `state_folder` nor a fixture's folder.
std::optional<Interference> disturb(const PlannedCall& call, const std::string& name, const std::string& state_folder,
                                    Json& record);

}  // namespace clus::api::trace
