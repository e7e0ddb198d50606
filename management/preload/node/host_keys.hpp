#pragma once
// The keys that a node shares with its host, such as Tcpip\Parameters: the node's facts hide the host's values of the
// same names, and its subkeys are listed too.
//
// Windows reads the real computer name from these keys, through the same calls to ntdll.dll. So only a call that the
// program has made sees the facts: the hooks below mark the thread, and those of hive.hpp ask shared_key().
#include <utility>

#include "preload/node/hook.hpp"

namespace clus::preload::hive {

// Marks this thread, or removes its mark, for a scope. It keeps the last error.
class ProgramsCall {
 public:
  explicit ProgramsCall(bool is_of_program);
  ProgramsCall(const ProgramsCall&) = delete;
  ~ProgramsCall();

  const bool was_marked;
};

// Returns the contents of such a key during a call of the program, and otherwise null. An enumeration that goes on
// passes its `index`, and gets the contents with which it began.
std::shared_ptr<const HiveKey> shared_key(HANDLE handle, ULONG index = 0);
// Returns nothing where the host answers.
std::optional<HiveValue> shared_value(HANDLE handle, std::wstring_view name);
void forget_shared_key(HANDLE handle);

// A function that reads a key. `Id` tells two with the same number of parameters apart.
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
