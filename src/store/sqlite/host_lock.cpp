#include "store/sqlite/host_lock.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "base/sleep.hpp"
#include "store/folder_setting.hpp"
#include "store/sqlite/failure.hpp"
#if defined(_WIN32)
#include "base/process_identity.hpp"
#include "store/sqlite/windows_path.hpp"
#else
#include <sys/vfs.h>
#endif

namespace clus::store {
namespace {

constexpr std::size_t kNameSize = 64;

std::string padded(std::string name) {
  name.resize(kNameSize, ' ');
  return name;
}

}  // namespace

// Claims the file in repeated tries, because processes of one computer that start together block each other briefly.
HostLock::HostLock(const std::string& path, const std::string& computer) : file_(File::create(path)) {
  constexpr int kTries = 5'000, kTriesWhileForeign = 250;  // the tries are a millisecond apart
  const std::string mine = padded(computer);
  for (int tries = 0, foreign = 0; tries < kTries; ++tries) {
    const bool is_readable = file_.try_lock(File::Lock::Shared, kHostByte);
    if (is_readable) {
      if (file_.read_at_start(kNameSize) == mine) return;
      file_.unlock(kHostByte);
    }
    if (file_.try_lock(File::Lock::Exclusive, kHostByte)) {
      file_.write_at_start(mine);
      file_.unlock(kHostByte);
      continue;  // read the name again: another computer may claim the file before the shared lock is taken
    }
    if (is_readable && ++foreign == kTriesWhileForeign) {
      fail(
          Error::AccessDenied,
          "Another computer has this state open, and a state on a network file system is for one computer at a time. " +
              advice_to_set_folder("a folder on a disk of this computer") + " The state: " + path);
    }
    sleep_us(1'000);
  }
  fail(Error::Busy, "Another computer opens the state at the same time: " + path);
}

#if defined(_WIN32)

std::string this_computer() {
  const ProcessIdentity identity;
  std::array<wchar_t, MAX_COMPUTERNAME_LENGTH + 1> name{};
  auto size = static_cast<DWORD>(name.size());
  return GetComputerNameW(name.data(), &size) ? to_narrow({name.data(), size}) : std::string();
}

bool is_on_network(const std::string& path) {
  if (path.starts_with("\\\\?\\UNC\\")) return true;
  const ProcessIdentity identity;
  // Skip the \\?\ prefix to get the drive's root.
  return path.size() > 6 && GetDriveTypeW(to_wide(path.substr(4, 3)).c_str()) == DRIVE_REMOTE;
}

#else

// Returns the boot ID. Uses stdio, because iostreams would add twenty symbol lookups to every load of the library.
std::string this_computer() {
  std::FILE* const file = std::fopen("/proc/sys/kernel/random/boot_id", "re");
  if (file == nullptr) {
    fail_if_out_of_descriptors(errno, "cannot read the id of this boot");
    return {};
  }
  std::array<char, 256> id{};
  const bool is_read = std::fgets(id.data(), id.size(), file) != nullptr;
  std::fclose(file);
  return is_read ? std::string(id.data(), std::strcspn(id.data(), "\n")) : std::string();
}

bool is_on_network(const std::string& path) {
  // The statfs magic numbers of NFS, SMB (three), Ceph, 9P, FUSE, OCFS2, GFS2, Lustre, GPFS, AFS and VirtualBox.
  // linux/magic.h lacks some of them.
  static constexpr std::array<std::uint32_t, 13> kShared = {0x6969,     0x517B,     0xFF534D42, 0xFE534D42, 0x00C36400,
                                                            0x01021997, 0x65735546, 0x7461636F, 0x01161970, 0x0BD00BD0,
                                                            0x47504653, 0x5346414F, 0x786F4256};
  struct statfs system {};
  return ::statfs(path.c_str(), &system) == 0 &&
         std::find(kShared.begin(), kShared.end(), static_cast<std::uint32_t>(system.f_type)) != kShared.end();
}

#endif

}  // namespace clus::store
