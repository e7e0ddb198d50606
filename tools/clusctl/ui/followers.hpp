#pragma once
// Tells pages what happens. Each cluster that a page shows has one thread, however many pages there are.
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "net/server/http_server.hpp"

namespace clusctl::ui {

struct Listener {
  std::shared_ptr<clus::net::Caller> caller;
  clus::net::Reply reply;
};

// Has to stay until the program ends.
class Followers {
 public:
  // The listener gets the whole picture, and then each change, until it goes.
  void add(const std::string& cluster, Listener listener);

 private:
  void start(const std::string& cluster);
  void follow(const std::string& cluster);

  std::mutex mutex_;
  std::map<std::string, std::list<Listener>> newcomers_;  // has an entry for each thread that takes some
};

}  // namespace clusctl::ui
