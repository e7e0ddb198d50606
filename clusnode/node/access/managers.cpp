#include "node/access/managers.hpp"

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

#include "base/contains.hpp"
#include "node/host/system_user.hpp"

namespace clus::node {
namespace {

// Calls getpwuid_r() or getgrnam_r(), and returns whether the entry exists. The entry's strings point into `room`.
template <class Key, class Entry>
bool look_up_account(int (*find)(Key, Entry*, char*, std::size_t, Entry**), std::type_identity_t<Key> key, Entry& entry,
                     std::vector<char>& room) {
  Entry* found = nullptr;
  room.resize(1'024);
  while (find(key, &entry, room.data(), room.size(), &found) == ERANGE) room.resize(2 * room.size());
  return found != nullptr;
}

std::vector<gid_t> groups_of_user(uid_t user) {
  passwd entry{};
  std::vector<char> room;
  if (!look_up_account(::getpwuid_r, user, entry, room)) return {};
  std::vector<gid_t> groups(1);
  int count = 1;
  if (::getgrouplist(entry.pw_name, entry.pw_gid, groups.data(), &count) >= 0) return groups;
  groups.resize(static_cast<std::size_t>(count));
  if (::getgrouplist(entry.pw_name, entry.pw_gid, groups.data(), &count) < 0) return {};
  groups.resize(static_cast<std::size_t>(count));
  return groups;
}

}  // namespace

Managers::Managers() {
  group entry{};
  std::vector<char> room;
  if (look_up_account(::getgrnam_r, kSystemUser, entry, room)) group_ = entry.gr_gid;
}

bool Managers::include(const net::Peer& peer) const {
  const auto user = peer.user ? peer.user : peer.socket_owner;
  if (!user) return false;
  if (*user == 0 || *user == ::geteuid()) return true;
  return group_ && contains(peer.user ? peer.groups : groups_of_user(*user), *group_);
}

}  // namespace clus::node
