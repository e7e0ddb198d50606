#pragma once
// An open object of any sort, through Microsoft's functions alone.
#include <optional>

#include "../properties.hpp"
#include "description.hpp"
#include "registry.hpp"
namespace clusctl::file {

// Failures are thrown.
class Opened : public clus::client::Handle {
 public:
  Opened(HCLUSTER cluster, Sort sort, const std::string& name);  // an interface by its own name

  OpenKey key(REGSAM access) const;
  Settings properties(DWORD code) const;

 private:
  Sort sort_;
  std::string type_name_;
};

Settings settings_in(std::string_view bytes);  // of a property list
CLUSTER_RESOURCE_STATE state_of(const clus::client::Handle& resource);
std::string owner_of(HGROUP group);
using clus::client::group_of;

// Returns the name of a described group, or of the group that holds a described shared volume.
std::string group_name(HCLUSTER cluster, const Object& group);

// Accepts ERROR_IO_PENDING.
void check_begun(DWORD result);

}  // namespace clusctl::file
