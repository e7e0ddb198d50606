#pragma once
// Tracks API handles for the trace: gives each a short number and its object's name, and finds leaks. Thread-safe.
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "api/trace/record.hpp"
#include "api/trace/watch.hpp"
#include "base/sync.hpp"

namespace clus::api::trace {

class SeenHandles {
 public:
  // Returns the handle's kind, name and trace number. A handle seen for the first time counts as opened by `function`.
  Json describe(Word handle, std::string_view function, const Json& place = {});

  // Returns a description of a handle for messages, such as: group "Web" from OpenClusterGroup.
  std::string in_words(Word handle);

  // Marks the handle as closed if it no longer exists. Call after any API call that may have closed it.
  void look_again(Word handle, bool by_fixture = false);

  // Returns a record for each leaked handle, oldest first. Gives up on the lock after a second, because process exit
  // may have stopped the thread that holds it.
  std::vector<Json> never_closed();

 private:
  struct Seen {
    Json described;
    std::string opened_by;
    Json place;  // call site that opened the handle, under `clusctl explore`
  };

  Mutex mutex_;
  std::uint64_t count_ = 0;
  std::map<Word, Seen> seen_;
  std::deque<Word> closed_;  // recently closed handles, to detect use after close
};

}  // namespace clus::api::trace
