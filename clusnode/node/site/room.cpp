#include "node/site/room.hpp"

#include <algorithm>
#include <cstdlib>

#include "net/http_connection.hpp"
#include "node/host/supplies.hpp"

namespace clus::node {
namespace {

bool is_short(const Space& run) { return run.free < std::min(run.size / 4, 4 * Capacity::kMostBytes); }

}  // namespace

std::int64_t quota_of(const net::Address& member) {
  constexpr std::string_view kGauge = "\netcd_server_quota_backend_bytes ";
  const auto answer = net::ask_once(member, "/metrics", "", net::Clock::now() + std::chrono::seconds(1));
  const std::size_t at = answer ? answer->body.find(kGauge) : std::string::npos;
  if (at == std::string::npos) return 0;
  return static_cast<std::int64_t>(std::strtod(answer->body.c_str() + at + kGauge.size(), nullptr));
}

Room::Room(Files files, std::string machine) : files_(std::move(files)), machine_(std::move(machine)) { measure(); }

void Room::measure() {
  const Space run = space_at(files_.run());
  const std::int64_t memory = memory_size();
  const std::lock_guard lock(mutex_);
  supplies_.run = run.size;
  supplies_.memory = memory;
  own_ = capacity_of(supplies_, machine_);
  is_run_short_ = is_short(run);
}

void Room::note_quota(std::int64_t bytes) {
  const std::lock_guard lock(mutex_);
  if (bytes != 0) supplies_.quota = bytes;
  own_ = capacity_of(supplies_, machine_);
}

std::optional<Capacity> Room::demand() const {
  const std::lock_guard lock(mutex_);
  return is_run_short_ ? std::nullopt : std::optional(own_);
}

void Room::note_demand(const Machine& machine, const std::optional<Capacity>& demand) {
  const std::lock_guard lock(mutex_);
  if (demand)
    others_[machine.id] = *demand;
  else
    others_.erase(machine.id);
}

void Room::keep_only(const Roster& roster) {
  const std::lock_guard lock(mutex_);
  std::erase_if(others_, [&](const auto& other) {
    return std::ranges::none_of(roster.machines, [&](const Machine& each) { return each.id == other.first; });
  });
}

Capacity Room::of_site() const {
  const std::lock_guard lock(mutex_);
  Capacity smallest = own_;
  for (const auto& [id, demand] : others_) smallest = smaller_of(smallest, demand);
  if (is_run_short_)
    smallest.lack = "The file system of " + files_.run().string() + " on " + machine_ +
                    " is nearly full, so the site accepts no more data from that machine. Free some space.";
  return smallest;
}

std::vector<std::string> Room::shortages(bool has_member) const {
  constexpr std::int64_t kForMember = 128 << 20;  // etcd allocates its write-ahead log 64 MiB at a time
  std::vector<std::string> found;
  const auto tell = [&](const Path& folder, const Space& space, const char* outcome) {
    found.push_back("The file system of " + folder.string() + " has only " + bytes_text(space.free) +
                    " free. When it is full, " + outcome + ". Free some space there.");
  };
  if (const Space run = space_at(files_.run()); is_short(run))
    tell(files_.run(), run, "programs on this machine get RPC_S_SERVER_UNAVAILABLE");
  if (const Space data = space_at(files_.data()); has_member && data.size != 0 && data.free < kForMember)
    tell(files_.data(), data, "this machine cannot vote");
  return found;
}

}  // namespace clus::node
