#pragma once
// Overlays simulated data on "shared keys": real registry keys, such as Tcpip\Parameters, that also describe the node.
// Simulated values hide real values of the same name, and simulated subkeys are added to the listing.
//
// Windows reads the real computer name from these keys, through the same calls to ntdll.dll. So the overlay applies
// only to the program's own calls: the hooks below mark the thread, and the hooks of hive.hpp call shared_key().
#include <utility>

#include "preload/node/hook.hpp"

namespace clus::preload::hive {

// For a scope, marks or unmarks this thread as being inside a registry call of the program, rather than of Windows.
// Preserves the last error.
class ProgramsCall {
 public:
  explicit ProgramsCall(bool is_of_program);
  ProgramsCall(const ProgramsCall&) = delete;
  ~ProgramsCall();

  const bool was_marked;
};

// Returns a real key's contents merged with the node's simulated data. Returns null if the key has no simulated data,
// or Windows itself is the caller. A nonzero `index` continues an enumeration with the contents that it began with.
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
