#pragma once
// CreateCluster: prepare.hpp checks the request and makes a plan, and create_call.hpp carries it out. This file chooses
// whether that takes three commits or one.
#include "setup/call.hpp"
#include "setup/validate.hpp"

namespace clus::setup {

// The whole call on the caller's thread; returns the id of the cluster. A small one that neither reports, waits nor has a
// fault is one commit. That of a real cluster returns when its addresses and its name are online or have failed.
Result<std::string> create_cluster(const Environment& environment, WaitingLink& link, const CreateRequest& request,
                                   const Progress& progress);

// Undoes a create that has succeeded and whose caller cannot be told so.
Status take_back(const Environment& environment, const std::string& cluster_id);

}  // namespace clus::setup
