#pragma once
// Resource types that come and go.
#include <string>

#include "model/state/objects/objects.hpp"

namespace clus::model {

// ObjectAlreadyExists: there is a type of this name, in any case. InvalidName: it cannot be that of a key.
// InvalidParameter: an interval of 0, or no file.
Status create_type(Context context, const std::string& cluster_id, const ResourceType& type);

// With everything that others have put below its key. ResourceTypeNotFound; DirNotEmpty: there are resources of it.
Status delete_type(Context context, const std::string& cluster_id, const std::string& name);

}  // namespace clus::model
