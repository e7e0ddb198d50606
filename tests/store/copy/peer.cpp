// The other process of processes_test.cpp.
//
//   copy_peer daemon <copy> <state>          follows the store in a state folder until its input ends
//   copy_peer reader <copy> <state> [user]   obeys lines of its input, as this user; it cannot change anything
#include <fcntl.h>
#include <grp.h>
#include <unistd.h>

#include <iostream>
#include <sstream>
#include <string>

#include "replica/replica.hpp"
#include "store/copy/copy_store.hpp"
#include "store/open.hpp"

namespace clus::store {
namespace {

std::string failed(Error error) { return "error " + std::to_string(to_win32(error)); }

int follow(const std::string& copy, const std::string& state) {
  const auto origin = open_sqlite(state);
  if (!origin) return 1;
  const auto replica = start_replica(*origin->store, copy);
  std::cout << (replica ? "ok" : failed(replica.error())) << std::endl;
  for (std::string line; std::getline(std::cin, line);) {
  }
  return 0;
}

class Reader {
 public:
  explicit Reader(const std::string& copy)
      : folder_(copy), store_(make_copy_store(copy, std::shared_ptr<Store>(open_memory().store))) {}

  std::string obey(const std::string& line) {
    std::istringstream words(line);
    std::string what, key;
    words >> what >> key;
    if (what == "get") return get(key);
    if (what == "watch") return watch(key);
    if (what == "next") return next();
    if (what == "write") return write(key);
    if (what == "lock") return lock(key);
    return "what?";
  }

 private:
  std::string get(const std::string& key) {
    const auto found = store_->range({.key = key});
    if (!found) return failed(found.error());
    return found->kvs.empty() ? "none" : found->kvs.front().value;
  }
  std::string watch(const std::string& key) {
    auto result = store_->watch(key, {}, 0);
    if (!result) return failed(result.error());
    watch_ = *std::move(result);
    return "ok";
  }
  std::string next() {
    const auto batch = watch_->next(60'000);
    return batch ? batch->events.at(0).kv.value : failed(batch.error());
  }
  std::string write(const std::string& file) const {
    const int opened = ::open((folder_ + "/" + file).c_str(), O_RDWR);
    return opened < 0 ? "refused" : "opened";
  }
  // All of the file, as long as this process lives.
  std::string lock(const std::string& file) const {
    const int opened = ::open((folder_ + "/" + file).c_str(), O_RDONLY);
    struct flock all = {};
    all.l_type = F_RDLCK;
    all.l_whence = SEEK_SET;
    return opened >= 0 && ::fcntl(opened, F_OFD_SETLK, &all) == 0 ? "ok" : "refused";
  }

  const std::string folder_;
  const std::unique_ptr<Store> store_;
  std::unique_ptr<Watch> watch_;
};

int read(const std::string& copy, const char* user) {
  if (user != nullptr) {
    const auto id = static_cast<uid_t>(std::stoul(user));
    if (::setgroups(0, nullptr) != 0 || ::setgid(id) != 0 || ::setuid(id) != 0) return 1;
  }
  Reader reader(copy);
  std::cout << "ok" << std::endl;
  for (std::string line; std::getline(std::cin, line);) std::cout << reader.obey(line) << std::endl;
  return 0;
}

}  // namespace
}  // namespace clus::store

int main(int count, char** words) {
  if (count < 4) return 2;
  const std::string role = words[1];
  return role == "daemon" ? clus::store::follow(words[2], words[3]) : clus::store::read(words[2], words[4]);
}
