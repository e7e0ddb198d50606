// What the faults of an exported function do to a call of it. docs/guides/fault-injection.md
#include <chrono>
#include <thread>
#include <utility>

#include "base/cause.hpp"
#include "base/contains.hpp"
#include "engine/engine.hpp"
#include "model/faults/function_faults.hpp"

namespace clus::engine {
namespace {

bool has_fault_of(const model::ClusterView& view, const char* function) {
  return function && contains(view.faulty_functions, function);
}

Status suffer(const Result<faults::Effect>& effect, const std::string& function) {
  if (!effect) return effect.error();
  if (effect->delay_ms) std::this_thread::sleep_for(std::chrono::milliseconds(*effect->delay_ms));
  if (effect->status == Error::None) return {};
  return cause::tell(effect->status, function + " fails with status " + std::to_string(to_win32(effect->status)) +
                                         ". " + faults::origin_of(*effect));
}

}  // namespace

Status Engine::meet_faults(const model::ClusterView& view, const char* function) {
  if (!has_fault_of(view, function)) return {};
  return suffer(model::meet_function_faults(model(), view.id, function), function);
}

Status Engine::meet_faults_of_create(const std::string& cluster_name, const char* function) {
  if (!function) return {};
  return suffer(model::meet_function_faults_of_create(model(), cluster_name, function), function);
}

// After a delay the view is old.
Engine::Viewed Engine::settle_and_meet_faults(model::ViewCache& views, Viewed view, const char* function) {
  view = settle_and_view(views, std::move(view));
  if (!view || !has_fault_of(**view, function)) return view;
  const Status met = meet_faults(**view, function);
  return met ? look(views) : met.error();
}

}  // namespace clus::engine
