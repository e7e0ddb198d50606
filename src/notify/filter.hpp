#pragma once
// What a port has been asked to report, and which events that is.
#include <cstdint>
#include <string>

#include "notify/event.hpp"
#include "notify/interest.hpp"
#include "store/store.hpp"

namespace clus::notify {

// Ports of the first kind take CLUSTER_CHANGE bits, those of the second flags by type of object.
enum class Version { First, Second };

struct Registration {
  std::uint32_t changes = 0;              // first kind
  ObjectType type = ObjectType::None;     // second kind
  std::uint64_t flags = 0;
  std::string object{};                   // id of the one object it is about, of the type that the bits say; empty: all
  std::string key{};                      // folded path of the one registry key it is about; empty: the root
  std::uintptr_t notify_key = 0;          // of the caller
  const void* handle = nullptr;           // it ends when that is closed; null: with its port
  store::Revision since = 0;              // it is told of later revisions only
};

// An order in which those are equal that ask for the same under the same key, and for as long: once is enough.
struct ByRequest {
  bool operator()(const Registration& a, const Registration& b) const;
};

bool wants(Version version, const Registration& registration, const Event& event);

// Whether the registration covers keys of the registry at all.
bool wants_registry(const Registration& registration);

// Returns whether it covers anything else.
bool wants_objects(const Registration& registration);

// Returns whether it covers properties or possible owners, of which some change although nobody sets them.
bool wants_properties(const Registration& registration);

Interest interest_of(const Registration& registration);

// Returns whether the event is the last for the registration: its node is evicted, and the next node gets that id.
bool ends_with(const Registration& registration, const Event& event);

}  // namespace clus::notify
