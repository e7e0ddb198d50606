#pragma once
// Changes a cluster to match the desired configuration that merge() produced, by applying only the differences, so
// that what other programs change meanwhile stays. The steps are defined in the files applier*.cpp.
#include <set>

#include "beyond_api.hpp"
#include "commands/wait.hpp"
#include "description.hpp"
#include "opened.hpp"
#include "settings.hpp"

namespace clusctl::file {

struct ApplyOptions {
  Limit limit{60'000};        // timeout of each wait for a group
  bool is_preflight = false;  // a trial run, which starts only what later steps need and prints no warnings
};

class Applier {
 public:
  Applier(HCLUSTER cluster, const Object& wanted, ApplyOptions options);

  // Applies the changes. A failed call is thrown as a Mistake that points to the responsible part of the file; a
  // timeout remains a Failure.
  void run();

 private:
  void all_steps();
  void at(const Object& object, std::string_view key = {});
  void set_properties(const Opened& opened, const Object& object, Scope scope);
  void set_keys(const Opened& opened, const Object& object);
  void set_all(const Object& object, const std::string& name);
  void set_domain_and_access();
  void ready_nodes();
  void declare_networks();
  void make_types();
  void release_witness();
  void choose_witness();
  void retire_nodes();

  bool may_disturb(const Object& group) const;
  void lift_faults();
  void set_faults();
  void restore_lifted_faults();

  bool is_paused(const std::string& node) const;
  void resume(const std::string& node);
  void move_group(const std::string& group, const std::string& node);
  bool needs_admission(const Object& group) const;
  void place_group(const Object& group, const std::string& name);
  void pin_again(const Object& group);
  void admit(const Opened& resource, const std::string& node);
  void restore_guards();
  void move_resource(const Opened& resource, const std::string& group);
  void set_owners(const Object& resource, bool adds);

  void wait_for(const std::string& group);
  DWORD when_settled(const Handle& resource, const std::function<DWORD()>& call);
  void note_foreign_states(const Object& group);
  void disturb(const std::string& group);
  void begin_stop(const Handle& resource);
  void stop(const Opened& resource);
  void loosen(const Object& old, const Object* wanted);
  void remove_resources();
  void make_group(const Object& group);
  static bool uses_network_name(const Object& resource);
  void make_resource(const Object& resource, const std::string& group);
  void set_needs(const Object& resource);
  void set_drives();
  void make_volumes();
  bool changes_surroundings() const;
  bool may_be_mended(const Object& group) const;
  bool is_touched(const Object& group) const;
  void start(const Object& group);
  void finish_states(const Object& group);
  void set_states();

  void release_order();
  void release_from_rules();
  void set_order();

  HCLUSTER cluster_;
  const Object& wanted_;
  const Object& present_;
  const ApplyOptions options_;
  const BeyondApi beyond_;
  const Index before_, after_;
  const std::vector<const Object*> left_over_;
  bool has_new_nodes_ = false, has_released_witness_ = false;
  // Case-folded names of the groups in which a step has changed resources, or which may have failed back. set_states()
  // restores their node and state.
  std::set<std::string> disturbed_;
  std::set<const Object*> left_alone_;  // resources outside the file that another program has started or stopped
  std::set<const Object*> untied_;      // existing resources whose dependencies a step has cleared

  // Possible owners that were added temporarily, as (resource, node), indexed by case-folded resource name.
  std::multimap<std::string, std::pair<std::string, std::string>> admitted_;
  Names resumed_;  // paused nodes that a step has resumed temporarily

  // Groups whose LockedFromMoving and AntiAffinityClassNames were cleared temporarily for a move.
  std::set<const Object*> unpinned_;
  std::map<const Object*, Names> released_;  // the groups that were temporarily removed from each affinity rule
  FaultEntries lifted_;
  Place place_;  // the current step's location in the file, for error messages

  // Caches the name and handle of the group that last got a new resource, because opening a large group is slow.
  std::optional<std::pair<std::string, Handle>> filled_;
  // Whether to start resources one by one, because OnlineClusterGroup could also start provider groups.
  bool spares_providers_ = false;
};

}  // namespace clusctl::file
