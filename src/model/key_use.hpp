#pragma once
// What a key of keys.hpp is for, as far as a store that is nearly full has to know.
#include <string_view>

namespace clus::model::keys {

enum class Use {
  Data,       // the registry with its objects, and whatever is not known
  Running,    // states, the agenda and calls that are under way: they grow only with the number of objects
  Index,      // the transaction derives these from other rows, which are judged instead
  Signature,  // every change writes these, and replaces what the last one wrote
};

Use use_of(std::string_view key);

}  // namespace clus::model::keys
