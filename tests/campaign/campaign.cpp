// Processes that share a state folder, and are killed at random, lose nothing that the library has acknowledged.
//   state_campaign FOLDER disk|small SECONDS [SEED]     small: FOLDER/disk is a small disk, which is filled now and then
// Goes in rounds. In each, some processes change the state (see writer.hpp), and all of them end or are killed. Then a new
// process compares the state with what the writers have recorded, and SQLite examines the database. The first fault ends
// the campaign and leaves the folder as it is. Another seed makes other decisions; their moments depend on the machine.
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sqlite3.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <random>
#include <stdexcept>
#include <thread>
#include <utility>
#include <vector>

#include "../lifecycle/seed.hpp"
#include "record.hpp"
#include "session.hpp"
#include "writer.hpp"

namespace clus::campaign {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;
using Random = std::mt19937_64;
namespace fs = std::filesystem;

constexpr std::uintmax_t kLongestLog = 24 << 20;  // bytes; it begins anew at 4 MiB
constexpr auto kPatience = 5min;                  // with a process that should come to its end

// ---- processes ---------------------------------------------------------------------------------------------------------

pid_t start(const std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (const auto& word : words) pointers.push_back(const_cast<char*>(word.c_str()));
  pointers.push_back(nullptr);
  pid_t id = 0;
  if (::posix_spawnp(&id, pointers[0], nullptr, nullptr, pointers.data(), environ) != 0)
    throw std::runtime_error("cannot start a process");
  return id;
}

// Whether it ends in time.
bool ends_within(pid_t process, std::chrono::milliseconds limit) {
  pollfd end{static_cast<int>(::syscall(SYS_pidfd_open, process, 0)), POLLIN, 0};
  if (end.fd < 0) throw std::runtime_error("the system has no pidfd_open");
  const int ended = ::poll(&end, 1, static_cast<int>(limit.count()));
  ::close(end.fd);
  return ended > 0;
}

// Empty, or how it failed. SIGKILL comes from here, and SIGALRM from a child's own timer.
std::string fault_of(int status) {
  if (WIFSIGNALED(status) && WTERMSIG(status) != SIGKILL && WTERMSIG(status) != SIGALRM)
    return "a process has ended by signal " + std::to_string(WTERMSIG(status));
  return WIFEXITED(status) && WEXITSTATUS(status) != 0 ? "a process has failed" : "";
}

std::string wait_for(pid_t process) {
  const bool hangs = !ends_within(process, kPatience);
  if (hangs) ::kill(process, SIGKILL);
  int status = 0;
  ::waitpid(process, &status, 0);
  return hangs ? "a process hangs" : fault_of(status);
}

// Forked children whose parents were killed.
std::string wait_for_orphans() {
  std::string fault;
  const auto end = Clock::now() + kPatience;
  for (int status = 0; Clock::now() < end;) {
    const pid_t ended = ::waitpid(-1, &status, WNOHANG);
    if (ended < 0) return fault;
    if (ended == 0)
      std::this_thread::sleep_for(5ms);
    else if (fault.empty())
      fault = fault_of(status);
  }
  return "a forked child hangs";
}

// ---- the disk ----------------------------------------------------------------------------------------------------------

std::uintmax_t size_of(const std::string& path) {
  std::error_code missing;
  const auto size = fs::file_size(path, missing);
  return missing ? 0 : size;
}

std::uintmax_t room_on(const std::string& disk) { return fs::space(disk).available; }

void copy_files(const Place& place) {
  std::error_code gone;
  for (const auto& entry : fs::directory_iterator(place.state(), gone)) {
    std::error_code ignored;  // some come and go
    if (entry.is_regular_file(ignored))
      fs::copy_file(entry.path(), place.folder + "/backup", fs::copy_options::overwrite_existing, ignored);
  }
}

// Leaves little room or none for a moment, and all of it for another.
void fill_disk(const Place& place, Random& random, const std::atomic<bool>& stop) {
  const std::string path = place.disk() + "/filler";
  while (!stop) {
    const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    const auto room = room_on(place.disk()), left = random() % 50 * 4096;
    if (room > left) (void)::posix_fallocate(file, 0, static_cast<off_t>(room - left));
    std::this_thread::sleep_for(std::chrono::milliseconds(1 + random() % 60));
    ::close(file);
    fs::remove(path);
    std::this_thread::sleep_for(std::chrono::milliseconds(1 + random() % 60));
  }
}

std::string integrity_of(const std::string& database) {
  sqlite3* handle = nullptr;
  std::string answer = "it does not open";
  if (sqlite3_open_v2(database.c_str(), &handle, SQLITE_OPEN_READWRITE, nullptr) == SQLITE_OK) {
    sqlite3_exec(
        handle, "PRAGMA integrity_check",
        [](void* to, int, char** row, char**) {
          *static_cast<std::string*>(to) = row[0];
          return 0;
        },
        &answer, nullptr);
  }
  sqlite3_close(handle);
  return answer;
}

// ---- a campaign --------------------------------------------------------------------------------------------------------

class Campaign {
 public:
  Campaign(Place place, std::uint64_t seed) : place_(std::move(place)), random_(seed) {}

  // False: there was a fault.
  bool run(std::chrono::seconds time) {
    const auto end = Clock::now() + time;
    auto next_report = Clock::now() + 1min;
    begin_anew();
    do {
      if (random_() % 8 == 0 || (place_.small && room_on(place_.disk()) < 24 << 20)) begin_anew();
      if (random_() % 8 == 0 && !place_.small) go_on_with_a_backup();
      play_round(std::min<Clock::duration>(500ms + std::chrono::milliseconds(random_() % 2'500), end - Clock::now()));
      look_at_what_is_left();
      ++rounds_;
      if (Clock::now() > next_report) {
        report();
        next_report += 1min;
      }
    } while (fault_.empty() && Clock::now() < end);
    report();
    if (!fault_.empty()) std::printf("FAILED: %s\n", fault_.c_str());
    return fault_.empty();
  }

 private:
  void begin_anew() {
    fs::remove_all(place_.state());
    fs::remove_all(place_.records());
    fs::create_directories(place_.records());
    recorded_ = 0;
  }

  void go_on_with_a_backup() {
    const std::string backup = place_.disk() + "/backup";
    if (!fs::exists(place_.state())) return;
    fs::copy(place_.state(), backup, fs::copy_options::recursive);
    fs::remove_all(place_.state());
    fs::rename(backup, place_.state());
  }

  void play_round(Clock::duration time) {
    const auto end = Clock::now() + time;
    std::vector<std::thread> threads;
    for (unsigned i = 0; i < kWriters; ++i)
      threads.emplace_back(
          [this, i, end, seed = random_()] { keep_writing("w" + std::to_string(i), end, Random(seed)); });
    std::atomic<bool> stop{false};
    std::thread filler;
    if (place_.small)
      filler = std::thread([&, random = Random(random_())]() mutable { fill_disk(place_, random, stop); });
    while (Clock::now() < end) {
      longest_log_ = std::max(longest_log_, size_of(place_.state() + "/cluster.db-wal"));
      if (random_() % 20 == 0 && !place_.small) copy_files(place_);
      std::this_thread::sleep_for(20ms);
    }
    for (auto& thread : threads) thread.join();
    note(wait_for_orphans());
    stop = true;
    if (filler.joinable()) filler.join();
  }

  pid_t start_own(const std::vector<std::string>& arguments) const {
    std::vector<std::string> words = {fs::read_symlink("/proc/self/exe"), place_.folder,
                                      place_.small ? "small" : "disk"};
    words.insert(words.end(), arguments.begin(), arguments.end());
    return start(words);
  }

  // One process after the other. Most are killed.
  void keep_writing(const std::string& name, Clock::time_point end, Random random) {
    while (Clock::now() < end && !is_over()) {
      const pid_t process = start_own({"write", std::to_string(random()), name});
      ++processes_;
      if (random() % 4 != 0 && !ends_within(process, std::chrono::milliseconds(random() % 700))) {
        ::kill(process, SIGKILL);
        ++killed_;
      }
      note(wait_for(process));
    }
  }

  void look_at_what_is_left() {
    if (!fault_.empty()) return;
    note(wait_for(start_own({"check"})));
    if (const std::string answer = integrity_of(place_.state() + "/cluster.db"); answer != "ok")
      note("the database is damaged: " + answer);
    if (longest_log_ > kLongestLog) note("the log of the database is too long");
    const std::uint64_t before = std::exchange(recorded_, 0);
    for (const auto& file : fs::directory_iterator(place_.records()))
      for (const auto& [item, known] : Record(file.path()).read()) recorded_ += known.changes;
    changes_ += recorded_ - before;
  }

  bool is_over() {
    const std::lock_guard lock(mutex_);
    return !fault_.empty();
  }

  void note(const std::string& fault) {
    const std::lock_guard lock(mutex_);
    if (fault_.empty()) fault_ = fault;
  }

  void report() const {
    std::printf("%u rounds, %u processes, %u of them killed, %llu changes; the longest log: %.1f MiB\n", rounds_,
                processes_.load(), killed_.load(), static_cast<unsigned long long>(changes_),
                static_cast<double>(longest_log_) / (1 << 20));
    std::fflush(stdout);
  }

  const Place place_;
  Random random_;
  std::mutex mutex_;
  std::string fault_;  // the first one, under mutex_
  unsigned rounds_ = 0;
  std::uint64_t recorded_ = 0, changes_ = 0;  // acknowledged: of this state, of all
  std::atomic<unsigned> processes_{0}, killed_{0};
  std::uintmax_t longest_log_ = 0;
};

int run(const Place& place, int seconds, std::uint64_t seed) {
  ::prctl(PR_SET_CHILD_SUBREAPER, 1);
  std::printf("seed %llu, in %s\n", static_cast<unsigned long long>(seed), place.folder.c_str());
  std::fflush(stdout);
  return Campaign(place, seed).run(std::chrono::seconds(seconds)) ? 0 : 1;
}

}  // namespace
}  // namespace clus::campaign

int main(int count, char** words) {
  using namespace clus::campaign;
  if (count < 4) return 2;
  const Place place{std::filesystem::absolute(words[1]), words[2] == std::string("small")};
  const std::string what = words[3];
  ::setenv("CLUSAPI_STATE_DIR", place.state().c_str(), 1);
  if (what == "write" && count == 6) return write_at_random(place, words[5], std::strtoull(words[4], nullptr, 10));
  if (what == "check") return check(place);
  return run(place, std::atoi(words[3]),
             count > 4 ? std::strtoull(words[4], nullptr, 10) : clus::lifecycle::seed_of_run());
}
