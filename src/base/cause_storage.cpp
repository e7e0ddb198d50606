#include "base/cause_storage.hpp"

namespace clus::cause {

namespace {
// This variable must be trivially destructible: a thread-exit destructor would keep the library from being unloaded.
constinit thread_local Causes of_this_thread{};
}  // namespace

Causes* causes_of_thread() noexcept { return &of_this_thread; }
Causes* make_causes_of_thread() noexcept { return &of_this_thread; }
void end_thread() noexcept {}
void end_all() noexcept {}

}  // namespace clus::cause
