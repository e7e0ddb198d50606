#pragma once
// The properties of objects, common and private.
#include <optional>
#include <string>
#include <vector>

#include "client/handle.hpp"
#include "json.hpp"
#include "objects.hpp"
#include "text.hpp"

namespace clusctl {

// An open object of any kind, which a user has named. A failure to open it says which objects there are.
class Target : public clus::client::Handle {
 public:
  Target(HCLUSTER cluster, Kind kind, const std::string& name);  // a cluster has no name
};

enum class Which { Common, Private };

struct Property {
  std::string name;
  WORD format = 0;  // CLUSTER_PROPERTY_FORMAT
  bool read_only = false;
  std::vector<BYTE> data;
};

// Those that can be set, then those that cannot.
std::vector<Property> read_properties(const Target& target, Which which);

// Of a property list as the API gives it.
std::vector<Property> decode_properties(const void* list, std::size_t cb, bool read_only);

// Numbers as such, lists as arrays, bytes as hexadecimal text, all else as text.
Json value_of(const Property& property);

// In one line, as set_properties() takes it. Only a single text loses something: its control characters.
std::string text_of(const Property& property);

// Returns a warning if the type lacks this private property, but has one of nearly the same name.
std::string warning_of_near_miss(const std::string& resource_type, const std::string& name);

// Sets properties from words NAME=VALUE. A value has the stated format, or else that of the present one of its name; a private
// property that is new is a number when it reads as one, else a text. Returns false when the values are stored and take effect
// later.
bool set_properties(const Target& target, Which which, const std::vector<std::string>& words,
                    std::optional<WORD> stated = {});

}  // namespace clusctl
