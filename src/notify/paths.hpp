#pragma once
// Registry paths as they are spelled. The store knows them folded, with the spelling of each name in its own record.
#include <map>
#include <string>
#include <string_view>

#include "notify/changes.hpp"

namespace clus::notify {

class Paths {
 public:
  Paths(store::Store& store, std::string cluster_id) : store_(store), cluster_id_(std::move(cluster_id)) {}

  // Around the reading of one batch: what it makes and what it deletes has its name there, and only there what is gone since.
  void enter(const Changes& changes, store::Revision revision);
  void leave(const Changes& changes);

  // In the batch that was entered; folded where no spelling can be found any more.
  std::string spelled(const std::string& folded);

 private:
  std::string leaf(const std::string& folded);
  std::string read(const std::string& folded);

  store::Store& store_;
  const std::string cluster_id_;
  std::map<std::string, std::string> leaves_;     // by folded path: last names of keys that are there, not all of them
  store::Revision revision_ = 0;
};

}  // namespace clus::notify
