#include "writer.hpp"

#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <optional>
#include <random>
#include <set>
#include <thread>

#include "../slow.hpp"
#include "items.hpp"
#include "record.hpp"

namespace clus::campaign {
namespace {

using Random = std::mt19937_64;
namespace fs = std::filesystem;

void say(const std::string& line) {
  std::printf("%s\n", line.c_str());
  std::fflush(stdout);
}

struct Wrong {
  std::string what;
};

// Runs `body`, which may fail for a while: because others write too long, or for want of room on the disk. Then a failed call
// may also have left something that the next one with more room tidies up.
template <class Body>
auto with_patience(const Place& place, const Body& body) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  for (;;) {
    const bool is_last_time = std::chrono::steady_clock::now() > end;
    try {
      return body();
    } catch (const Failed& failed) {
      if (is_last_time || !(failed.code == ERROR_BUSY || (place.small && failed.code == ERROR_DISK_FULL))) throw;
    } catch (const Wrong&) {
      if (is_last_time || !place.small) throw;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
}

int report(const std::string& who, const auto& body) {
  try {
    body();
    return 0;
  } catch (const Wrong& wrong) {
    say("FAILED: " + who + ": " + wrong.what);
  } catch (const Failed& failed) {
    say("FAILED: " + who + ": " + failed.what + ": error " + std::to_string(failed.code));
  } catch (const std::exception& error) {
    say("FAILED: " + who + ": " + error.what());
  }
  return 1;
}

// How many changes there have been, of those that are possible.
unsigned settle(const Session& session, const std::string& item, const Known& known) {
  const std::string found = seen(session, item), before = expected(item, known.changes);
  if (found == before) return known.changes;
  if (known.in_doubt && found == expected(item, known.changes + 1)) return known.changes + 1;
  throw Wrong{item + " is: " + found + ". After " + std::to_string(known.changes) +
              " acknowledged changes it should be: " + before + (known.in_doubt ? ", or one change later" : "")};
}

// As a backup does it. Closing a file drops every lock on it that belongs to the process.
void read_files(const std::string& folder) {
  static constexpr std::streamsize kMost = 1 << 20;
  std::error_code gone;
  for (const auto& entry : fs::directory_iterator(folder, gone)) {
    std::ifstream file(entry.path(), std::ios::binary);
    std::string bytes(kMost, '\0');
    file.read(bytes.data(), kMost);
  }
}

// One thread, with items of its own.
class Owner {
 public:
  Owner(const Place& place, const Record& record, std::string name, std::uint64_t seed)
      : place_(place), record_(record), name_(std::move(name)), items_(items_of(name_)), random_(seed) {}

  void work(unsigned steps) {
    reopen();
    settle_all();
    for (; steps > 0; --steps) {
      const unsigned what = below(300);
      if (what < 6) reopen();
      if (what == 6) read_files(place_.state());
      if (what >= 7 && what < 10 && may_fork()) fork_child();
      const std::string& item = items_[below(static_cast<unsigned>(items_.size()))];
      if (what < 260)
        change_one(item);
      else
        look_at(item);
    }
    wait_for_child();
  }

 private:
  unsigned below(unsigned bound) { return static_cast<unsigned>(random_() % bound); }
  bool may_fork() const { return name_.back() == 'a'; }

  void reopen() {
    session_.reset();
    with_patience(place_, [&] { session_.emplace(); });
  }

  void settle_all() {
    known_ = record_.read();
    for (const auto& item : items_) look_at(item);
  }

  void look_at(const std::string& item) {
    Known& known = known_[item];
    const unsigned changes = with_patience(place_, [&] { return settle(*session_, item, known); });
    if (known.in_doubt) changes == known.changes ? record_.not_done(item) : record_.done(item);
    known = {changes, false};
  }

  void change_one(const std::string& item) {
    Known& known = known_[item];
    record_.trying(item);
    DWORD error = ERROR_SUCCESS;
    try {
      error = change(*session_, item, known.changes + 1);
    } catch (const Failed& failed) {
      error = failed.code;
    }
    if (error == ERROR_SUCCESS) {
      record_.done(item);
      ++known.changes;
      return;
    }
    const bool is_allowed =
        error == ERROR_BUSY || error == ERROR_UNEXP_NET_ERR || (place_.small && error == ERROR_DISK_FULL);
    if (!is_allowed)
      throw Wrong{"change " + std::to_string(known.changes + 1) + " of " + item + ": error " + std::to_string(error)};
    known.in_doubt = leaves_doubt(item, known.changes + 1, error);
    if (known.in_doubt)
      look_at(item);
    else
      record_.not_done(item);
  }

  // The child uses the library, too. Half of them die at some moment; if this process is killed, the child goes on.
  void fork_child() {
    wait_for_child();
    const std::uint64_t seed = random_();
    const unsigned life_us = below(2) == 0 ? 0 : 1 + below(100'000);
    child_ = ::fork();
    if (child_ != 0) return;
    const itimerval timer{{0, 0}, {0, static_cast<suseconds_t>(life_us)}};
    ::setitimer(ITIMER_REAL, &timer, nullptr);
    Owner child(place_, record_, name_.substr(0, name_.size() - 1) + "c", seed);
    ::_exit(report("forked child of " + name_, [&] { child.work(30); }));
  }

  void wait_for_child() {
    if (child_ <= 0) return;
    int status = 0;
    ::waitpid(child_, &status, 0);
    child_ = 0;
    if (WIFSIGNALED(status) && WTERMSIG(status) != SIGALRM)
      throw Wrong{"a forked child has ended by signal " + std::to_string(WTERMSIG(status))};
    if (WIFEXITED(status) && WEXITSTATUS(status) != 0) throw Wrong{"a forked child has failed"};
  }

  const Place& place_;
  const Record& record_;
  const std::string name_;
  const std::vector<std::string> items_;
  Random random_;
  std::optional<Session> session_;
  std::map<std::string, Known> known_;
  pid_t child_ = 0;
};

// Groups that nobody has made, or that are there although their deletion was acknowledged.
void expect_no_other_groups(const Session& session, const std::set<std::string>& ours) {
  for (const auto& group : lifecycle::list(lifecycle::kApi, session.cluster(), CLUSTER_ENUM_GROUP))
    if (group.find("-g") != std::string::npos && !ours.contains(group)) throw Wrong{"group " + group + " is there"};
}

}  // namespace

int write_at_random(const Place& place, const std::string& name, std::uint64_t seed) {
  return report(name, [&] {
    Random random(seed);
    const Record record(place.records() + "/" + name);
    const auto steps = static_cast<unsigned>(10 + random() % 500);
    // A fork leaves the locks of the address sanitizer's own allocator as the other threads held them.
    std::thread second;
    int result = 0;
    if (!test::kSlow && random() % 2 == 0) {
      second = std::thread(
          [&, seed = random()] { result = report(name, [&] { Owner(place, record, name + "b", seed).work(steps); }); });
    }
    const int first = report(name, [&] { Owner(place, record, name + "a", random()).work(steps); });
    if (second.joinable()) second.join();
    if (first != 0 || result != 0) throw Wrong{"it ends"};
  });
}

int check(const Place& place) {
  return report("check", [&] {
    const Session session;
    std::set<std::string> groups;
    unsigned counted = 0;
    for (const auto& file : fs::directory_iterator(place.records())) {
      const Record record(file.path());
      auto all = record.read();
      for (auto& [item, known] : all) {
        known = {settle(session, item, known), false};
        if (item.find("-s") != std::string::npos) counted += known.changes;
        if (item.find("-g") != std::string::npos && known.changes % 2 == 1) groups.insert(item);
      }
      record.replace(all);
    }
    expect_no_other_groups(session, groups);
    if (const unsigned together = counted_together(session); together != counted)
      throw Wrong{"of " + std::to_string(counted) + " changes " + std::to_string(together) + " were counted"};
    if (!fs::is_empty(place.state() + "/owners")) throw Wrong{"owners are left"};
  });
}

}  // namespace clus::campaign
