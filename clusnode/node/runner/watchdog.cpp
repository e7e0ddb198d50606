#include "node/runner/watchdog.hpp"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <sys/ioctl.h>
#include <sys/stat.h>

#include <cstring>

#include "base/descriptor.hpp"
#include "node/refusal.hpp"

namespace clus::node {
namespace {

constexpr char kFood = '.', kMagicClose = 'V';
constexpr std::chrono::milliseconds kFeedEvery{250};  // well below the shortest watchdog timeout, one second

bool send_byte(int device, char byte) { return ::write(device, &byte, 1) == 1; }

// Opens the watchdog device. Reuses the descriptor that an earlier lease has left armed, because the device cannot be
// opened twice.
Descriptor open_device(const Path& path, const ArmedDevice& armed) {
  struct stat wanted = {}, left = {};
  if (auto kept = armed.find(); kept && ::stat(path.c_str(), &wanted) == 0 && ::fstat(*kept->device, &left) == 0) {
    if (wanted.st_dev == left.st_dev && wanted.st_ino == left.st_ino) return std::move(kept->device);
  }
  return Descriptor(::open(path.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY));
}

}  // namespace

Watchdog::~Watchdog() {
  feeding_.reset();
  if (device_ >= 0) ::close(device_);
}

// Opens the device, sets its timeout and starts feeding it. The device may also be a FIFO to another root program that
// manages the real watchdog; a FIFO gets no ioctl().
Millis Watchdog::arm(const runner::Watchdog& wanted) {
  const std::lock_guard lock(mutex_);
  if (device_ >= 0) return timeout_ms_;
  const auto refusal = [&](const std::string& why) {
    return Refusal("The watchdog " + wanted.device.string() + " cannot be used: " + why + ".");
  };
  write_file(mark_, "", 0600);
  Descriptor device = open_device(wanted.device, armed_);
  struct stat found = {};
  if (!device || ::fstat(*device, &found) != 0) throw refusal(std::strerror(errno));
  int timeout_s = static_cast<int>((wanted.timeout_ms + 999) / 1'000);
  if (!S_ISFIFO(found.st_mode)) {
    watchdog_info info{};
    if (::ioctl(*device, WDIOC_GETSUPPORT, &info) != 0) throw refusal("it is not a watchdog");
    if ((info.options & WDIOF_MAGICCLOSE) == 0) throw refusal("it stops when the runner is killed");
    if (::ioctl(*device, WDIOC_SETTIMEOUT, &timeout_s) != 0) {
      send_byte(*device, kMagicClose);
      armed_.drop();
      throw refusal("it does not take a timeout of " + std::to_string(timeout_s) + " s");
    }
  }
  if (!send_byte(*device, kFood)) throw refusal(std::strerror(errno));
  timeout_ms_ = Millis{timeout_s} * 1'000;
  armed_.keep(*device, timeout_ms_);
  device_ = device.release();
  is_left_armed_ = false;
  if (!feeding_) feeding_.emplace(kFeedEvery, [this] { feed(); });
  return timeout_ms_;
}

void Watchdog::feed() {
  const std::lock_guard lock(mutex_);
  if (device_ >= 0) send_byte(device_, kFood);
}

void Watchdog::disarm() {
  const std::lock_guard lock(mutex_);
  if (device_ < 0) return;
  send_byte(device_, kMagicClose);
  armed_.drop();
  ::close(std::exchange(device_, -1));
  ::unlink(mark_.c_str());
}

}  // namespace clus::node
