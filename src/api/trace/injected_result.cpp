#include "api/trace/injected_result.hpp"

#include "api/edge/guard.hpp"
#include "api/edge/objects.hpp"
#include "api/trace/prototype.hpp"
#include "base/log.hpp"

namespace clus::api::trace {

Word failed_result(std::string_view prototype, std::uint32_t error, std::string_view why) noexcept {
  cause::end_call(cause::keep(from_win32(error), why));
  const std::string_view type = prototype.substr(0, prototype.find(' '));
  if (type == "DWORD" || type == "LONG") return error;
  set_last_error(error);
  return type.ends_with("_STATE") ? UINT32_MAX : 0;
}

bool takes_effect(std::uint32_t code) noexcept {
  return code == ERROR_SUCCESS || code == ERROR_IO_PENDING || code == ERROR_RESOURCE_PROPERTIES_STORED ||
         code == ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP;
}

bool takes_effect(std::string_view prototype, Word result) noexcept {
  const bool is_code = prototype.starts_with("DWORD ") || prototype.starts_with("LONG ");
  return is_code ? takes_effect(static_cast<std::uint32_t>(result)) : result != 0;
}

void discard_reply(std::string_view prototype, std::span<const Word> arguments, Word result) noexcept {
  const auto pointer = [](Word word) { return reinterpret_cast<void*>(static_cast<std::uintptr_t>(word)); };
  (void)guard([&]() -> Status {
    const Prototype parts = read_prototype(prototype);
    if (parts.result.starts_with('H')) close_any_handle(pointer(result));
    for (std::size_t i = 0; i < arguments.size() && result == ERROR_SUCCESS; ++i)
      if (parts.parameters[i].type == "PHKEY" && arguments[i] != 0)
        close_any_handle(std::exchange(*static_cast<HKEY*>(pointer(arguments[i])), nullptr));
    return {};
  });
}

Word lose_reply(const engine::ExportCall& call, Word result, Watch* watch) noexcept {
  if (watch && takes_effect(call.prototype, result)) watch->note_lost_success();
  std::string why;
  (void)guard([&]() -> Status {
    why =
        "The reply of " + std::string(call.function) + " was lost. " + faults::origin_of({.fault = call.losing_fault});
    log::error(why);
    return {};
  });
  discard_reply(call.prototype, call.arguments, result);
  return failed_result(call.prototype, call.lost_reply_code, why);
}

}  // namespace clus::api::trace
