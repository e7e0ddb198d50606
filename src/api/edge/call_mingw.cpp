#include <windows.h>

#include <atomic>

#include "api/edge/call.hpp"
#include "api/edge/guard.hpp"

namespace clus::api {
namespace {

constinit std::atomic<DWORD> slot_of_names{TLS_OUT_OF_INDEXES};

DWORD take_slot_of_names() {
  DWORD slot = slot_of_names.load(std::memory_order_acquire);
  if (slot != TLS_OUT_OF_INDEXES) return slot;
  const DWORD made = TlsAlloc();
  if (made == TLS_OUT_OF_INDEXES || slot_of_names.compare_exchange_strong(slot, made)) return made;
  TlsFree(made);
  return slot;
}

}  // namespace

const engine::ExportCall* NameOfThread::get() const noexcept {
  const DWORD slot = slot_of_names.load(std::memory_order_acquire);
  if (slot == TLS_OUT_OF_INDEXES) return nullptr;
  const KeptLastError kept;
  return static_cast<const engine::ExportCall*>(TlsGetValue(slot));
}

// Stores this thread's current API call. If the process is out of TLS slots, nothing is stored and no fault triggers.
void NameOfThread::set(const engine::ExportCall* name) const noexcept {
  const KeptLastError kept;
  const DWORD slot = take_slot_of_names();
  if (slot != TLS_OUT_OF_INDEXES) TlsSetValue(slot, const_cast<engine::ExportCall*>(name));
}

void NameOfThread::end_all() noexcept {
  const DWORD slot = slot_of_names.exchange(TLS_OUT_OF_INDEXES);
  if (slot != TLS_OUT_OF_INDEXES) TlsFree(slot);
}

}  // namespace clus::api
