// Reasons that callers give for what they do, and the handler that is asked for them.
#include <atomic>

#include "api/edge/call.hpp"
#include "api/edge/guard.hpp"
#include "api/edge/text_io.hpp"
#include "base/callback.hpp"
#include "base/log.hpp"

using namespace clus;
using namespace clus::api;

namespace {

std::atomic<PCLUSAPI_REASON_HANDLER> g_handler{nullptr};

// Empty: there is no handler, or it says nothing.
std::string ask_handler(HANDLE handle, CLUSTER_OBJECT_TYPE type) {
  const PCLUSAPI_REASON_HANDLER handler = g_handler.load(std::memory_order_acquire);
  if (!handler || !handler->pfnHandler) return {};
  WCHAR reason[kNameLimit + 1] = {};   // one more than the handler is told: always terminated
  DWORD count = kNameLimit;
  DWORD error = ERROR_SUCCESS;
  const NameAside aside;
  run_callback([&] { error = handler->pfnHandler(handler->lpParameter, handle, static_cast<ULONG>(type), reason, &count); });
  if (error != ERROR_SUCCESS) return {};
  const auto text = read_text(reason, kNameLimit);
  return text ? *text : "(not readable)";
}

}  // namespace

namespace clus::api {

void log_reason(const char* function, HANDLE handle, CLUSTER_OBJECT_TYPE type, LPCWSTR reason) noexcept {
  const KeptLastError kept;
  const cause::Interlude interlude;   // a reason that cannot be read is not the cause of what the call ends with
  (void)caught([&]() -> Status {
    const auto given = reason ? read_text(reason, kNameLimit) : Result<std::string>(ask_handler(handle, type));
    const std::string text = given ? *given : "(not readable)";
    if (reason || !text.empty()) log::info(std::string(function) + ": reason: " + text);
    return {};
  });
}

}  // namespace clus::api

PCLUSAPI_REASON_HANDLER WINAPI ClusapiSetReasonHandler(PCLUSAPI_REASON_HANDLER lpHandler) {
  return g_handler.exchange(lpHandler, std::memory_order_acq_rel);
}
