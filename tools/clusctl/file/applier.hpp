#pragma once
// Changes a cluster until it is as a merged description says. Only what differs is touched.
#include <set>

#include "../wait.hpp"
#include "beyond_api.hpp"
#include "description.hpp"
#include "opened.hpp"
#include "settings.hpp"

namespace clusctl::file {

struct ApplyOptions {
  Limit limit{60'000};        // of each wait
  bool is_preflight = false;  // only what a later step needs is started, and nothing is printed
};

class Applier {
 public:
  Applier(HCLUSTER cluster, const Object& wanted, ApplyOptions options);

  // A call that fails is thrown as a Mistake, at the place of the file that has asked for the call.
  void run();

 private:
  // applier.cpp: the order of all steps, and the cluster with its nodes, networks and types
  bool is_of_file() const { return wanted_.place.line != 0; }  // otherwise a command has edited a survey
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

  // applier_faults.cpp
  bool may_disturb(const Object& group) const;
  void lift_faults();
  void set_faults();
  void restore_lifted_faults();

  // applier_placement.cpp: how groups get to their nodes, and resources to their groups
  bool is_paused(const std::string& node) const;
  void resume(const std::string& node);
  void move_group(const std::string& group, const std::string& node);
  void place_group(const Object& group, const std::string& name);
  void pin_again(const Object& group);
  void admit(const Opened& resource, const std::string& node);
  void restore_guards();
  void move_resource(const Opened& resource, const std::string& group);
  void set_owners(const Object& resource, bool adds);

  // applier_resources.cpp
  void wait_for(const std::string& group);
  DWORD when_settled(const Handle& resource, const std::function<DWORD()>& call);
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

  // applier_order.cpp: what makes groups wait for each other, or keeps them together or apart
  void release_order();
  void release_from_rules();
  void add_to_rule(const Object& rule, const std::string& group);
  void set_order();

  HCLUSTER cluster_;
  const Object& wanted_;
  const Object& present_;
  const ApplyOptions options_;
  const BeyondApi beyond_;
  const Index before_;
  const std::vector<const Object*> left_over_;
  bool has_new_nodes_ = false, has_released_witness_ = false;
  std::set<std::string> disturbed_;  // groups that a step has stopped, moved or taken from; folded
  std::set<const Object*> untied_;   // present resources whose dependencies a step has cleared
  // The temporary possible owners, each as resource and node, by the resource's folded name.
  std::multimap<std::string, std::pair<std::string, std::string>> admitted_;
  Names resumed_;                            // paused nodes that a step has resumed for a while
  std::set<const Object*> unpinned_;         // wanted groups that lack the properties which would keep them from moving
  std::map<const Object*, Names> released_;  // by wanted rule: the members that stay, but were removed for a while
  FaultEntries lifted_;
  Place place_;  // of the step that is being done
  // The group of the last new resource: opening a large group reads its list.
  std::optional<std::pair<std::string, Handle>> filled_;
  bool spares_providers_ = false;  // resources are started singly, because a group would start those that it depends on
};

}  // namespace clusctl::file
