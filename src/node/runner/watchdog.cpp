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
constexpr std::chrono::milliseconds kFeedEvery{250};  // the shortest timeout is a second

bool send_byte(int device, char byte) { return ::write(device, &byte, 1) == 1; }

}  // namespace

Watchdog::~Watchdog() {
  feeding_.reset();
  if (device_ >= 0) ::close(device_);
}

// A FIFO stands for a watchdog that a program of root keeps.
Millis Watchdog::arm(const runner::Watchdog& wanted) {
  const std::lock_guard lock(mutex_);
  if (device_ >= 0) return timeout_ms_;
  const auto refusal = [&](const std::string& why) {
    return Refusal("The watchdog " + wanted.device.string() + " cannot be used: " + why + ".");
  };
  write_file(mark_, "", 0600);
  Descriptor device(::open(wanted.device.c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC | O_NOCTTY));
  struct stat found = {};
  if (!device || ::fstat(*device, &found) != 0) throw refusal(std::strerror(errno));
  int timeout_s = static_cast<int>((wanted.timeout_ms + 999) / 1'000);
  if (!S_ISFIFO(found.st_mode)) {
    watchdog_info info{};
    if (::ioctl(*device, WDIOC_GETSUPPORT, &info) != 0) throw refusal("it is no watchdog");
    if ((info.options & WDIOF_MAGICCLOSE) == 0) throw refusal("it stops when the runner is killed");
    if (::ioctl(*device, WDIOC_SETTIMEOUT, &timeout_s) != 0) {
      send_byte(*device, kMagicClose);
      throw refusal("it does not take a timeout of " + std::to_string(timeout_s) + " s");
    }
  }
  if (!send_byte(*device, kFood)) throw refusal(std::strerror(errno));
  device_ = device.release();
  is_left_armed_ = false;
  if (!feeding_) feeding_.emplace(kFeedEvery, [this] { feed(); });
  return timeout_ms_ = Millis{timeout_s} * 1'000;
}

void Watchdog::feed() {
  const std::lock_guard lock(mutex_);
  if (device_ >= 0) send_byte(device_, kFood);
}

void Watchdog::disarm() {
  const std::lock_guard lock(mutex_);
  if (device_ < 0) return;
  send_byte(device_, kMagicClose);
  ::close(std::exchange(device_, -1));
  ::unlink(mark_.c_str());
}

}  // namespace clus::node
