#pragma once
// Overlays simulated data on "shared keys": real registry keys, such as Tcpip\Parameters, that also describe the node.
// Simulated values hide real values of the same name, and simulated subkeys are added to the listing.
//
// Only the program's own calls see the overlay, because Windows itself needs the real computer name from these keys.
// Both kinds of call end in the hooks of hive.hpp, so the hooks below first mark the thread as being in the program's
// call.
#include <utility>

#include "preload/node/hook.hpp"

namespace clus::preload::hive {

// Sets, until destroyed, a per-thread flag: whether the current registry call comes from the program, which sees
// simulated values, or from Windows, which sees real ones. Preserves the last error.
class ProgramsCall {
 public:
  explicit ProgramsCall(bool is_of_program);
  ProgramsCall(const ProgramsCall&) = delete;
  ~ProgramsCall();

  const bool was_marked;
};

// Returns a real key's contents merged with the node's simulated data. Returns null if the key has no simulated data,
// or Windows itself is the caller. `index` is the enumeration position; past 0, the cached contents are reused.
std::shared_ptr<const HiveKey> shared_key(HANDLE handle, ULONG index = 0);
// Returns the simulated value that hides the value `name` of a real key, or nothing if Windows should answer.
std::optional<HiveValue> shared_value(HANDLE handle, std::wstring_view name);
void forget_shared_key(HANDLE handle);

// A hook of a registry read function. It marks the call as coming from the program, not from Windows, so that the call
// sees simulated values. `Id` distinguishes functions with the same number of parameters.
template <int Id, class Parameters>
struct Reader;

template <int Id, std::size_t... Indexes>
struct Reader<Id, std::index_sequence<Indexes...>> {
  static LSTATUS WINAPI hook(typename AnyParameter<Indexes>::Type... arguments) {
    const ProgramsCall mark(true);
    return call_original<&hook>(arguments...);
  }
};

template <int Id, std::size_t ParameterCount>
inline constexpr auto kReader = &Reader<Id, std::make_index_sequence<ParameterCount>>::hook;

}  // namespace clus::preload::hive
