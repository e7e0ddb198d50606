#include "explore/causes.hpp"

#include <algorithm>

namespace clusctl::explore {
namespace {

struct Sighting {
  const Finding* finding;
  const Trial* trial;

  bool is_precise() const { return !is_rerun(trial->disturbance) && fails_one_call(name_of_disturbance(*trial)); }
  bool is_misuse() const { return finding->kind == "invalid-handle" || finding->kind == "use-after-close"; }
  auto rank() const {
    return std::tuple(finding->is_doubtful, trial->disturbance != kUndisturbed, !is_precise(), trial,
                      finding->kind != "crash", !is_misuse());
  }
};

bool follows_from(const Cause& cause, const Sighting& seen) {
  const Finding &first = *cause.finding, &next = *seen.finding;
  if (cause.trial->disturbance == kUndisturbed) return false;
  if (first.kind == "leak" || next.kind == "leak") return first.kind == next.kind && cause.trial == seen.trial;
  if (cause.runs.contains(seen.trial)) return true;
  if (first.kind != next.kind || next.symptoms.empty()) return false;
  if (seen.is_precise()) return first.symptoms == next.symptoms;
  return std::ranges::any_of(next.symptoms, [&](const std::string& each) { return first.symptoms.contains(each); });
}

}  // namespace

Causes causes_in(const std::vector<Trial>& trials) {
  std::vector<Sighting> sightings;
  for (const Trial& trial : trials)
    for (const auto* list : {&trial.findings, &trial.doubts})
      for (const Finding& each : *list) sightings.push_back({&each, &trial});
  std::ranges::stable_sort(sightings, {}, &Sighting::rank);
  std::vector<Cause> all;
  std::map<std::string, std::size_t> cause_of_id;
  for (const Sighting& seen : sightings) {
    const auto [known, is_new] = cause_of_id.try_emplace(seen.finding->id, 0);
    std::size_t& index = known->second;
    while (is_new && index < all.size() && !follows_from(all[index], seen)) ++index;
    if (index == all.size()) all.push_back({seen.finding, seen.trial});
    Cause& cause = all[index];
    if (cause.finding->is_doubtful != seen.finding->is_doubtful) continue;
    if (is_new && cause.finding != seen.finding) cause.others.push_back(seen.finding);
    cause.runs.insert(seen.trial);
  }
  Causes causes;
  for (Cause& each : all) (each.finding->is_doubtful ? causes.doubts : causes.findings).push_back(std::move(each));
  return causes;
}

}  // namespace clusctl::explore
