#include "faults.h"

#include <new>
#include <string>

#include "base/cause.hpp"
#include "engine/faults.hpp"

using namespace clus;

namespace {

// No exception reaches the C of the program.
template <class Body>
DWORD on_faults(const char* cluster, Body&& body) noexcept {
  try {
    auto faults = engine::Faults::open(config::system_environment(), cluster ? cluster : "");
    const Error error = faults ? Status(body(*faults)).error() : faults.error();
    cause::end_call(error);
    return to_win32(error);
  } catch (const std::bad_alloc&) {
    return ERROR_NOT_ENOUGH_MEMORY;
  } catch (...) {
    return ERROR_INTERNAL_ERROR;
  }
}

}  // namespace

DWORD fault_lose_node(const char* cluster, const char* node) {
  return on_faults(cluster, [&](engine::Faults& faults) { return faults.lose(node); });
}

DWORD fault_bring_node_back(const char* cluster, const char* node) {
  return on_faults(cluster, [&](engine::Faults& faults) { return faults.bring_back(node); });
}

DWORD fault_stop_node(const char* cluster, const char* node) {
  return on_faults(cluster, [&](engine::Faults& faults) { return faults.stop(node); });
}

DWORD fault_force_node_up(const char* cluster, const char* node) {
  return on_faults(cluster, [&](engine::Faults& faults) { return faults.force_up(node); });
}

DWORD fault_cut_quorum(const char* cluster) {
  return on_faults(cluster, [](engine::Faults& faults) { return faults.cut_quorum(); });
}

DWORD fault_restore_quorum(const char* cluster, BOOL force) {
  return on_faults(cluster, [&](engine::Faults& faults) { return faults.restore_quorum(force != FALSE); });
}

DWORD fault_discard_cluster(const char* cluster) {
  return on_faults(cluster, [](engine::Faults& faults) { return faults.discard(); });
}

const char* fault_cause(void) {
  static std::string text;
  text = cause::of_last_failure();
  return text.empty() ? nullptr : text.c_str();
}
