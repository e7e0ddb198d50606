#include "runner/processes/output.hpp"

#include <algorithm>
#include <ctime>

#include "base/log_file.hpp"
#include "base/text.hpp"
#include "runner/processes/posix.hpp"

namespace clus::runner::processes {
namespace {

constexpr std::size_t kBacklogBytes = 1U << 20U;
constexpr std::size_t kRecentBytes = 16U << 10U;
constexpr std::size_t kQuotedBytes = 300;

std::string own_line(const std::string& event) {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  std::array<char, 32> time{};
  std::strftime(time.data(), time.size(), "%FT%TZ", ::gmtime_r(&now, &parts));
  return std::string("--- ") + time.data() + ' ' + event + '\n';
}

}  // namespace

std::string flat_name(std::string lock) {
  std::replace(lock.begin(), lock.end(), '/', '-');
  return lock;
}

Logs::Logs(std::filesystem::path folder)
    : folder_(std::move(folder)), writer_(deaf_thread([this](const std::stop_token& token) { write(token); })) {}

std::string Logs::file_of(const std::string& lock) const { return folder_ / (flat_name(lock) + ".log"); }

void Logs::append(const std::string& file, std::string_view text) {
  const std::lock_guard lock(mutex_);
  Backlog& backlog = backlogs_[file];
  backlog.text += text;
  if (backlog.text.size() > kBacklogBytes) {  // drop the oldest output, because the newest matters most
    backlog.lost_bytes += kBacklogBytes / 2;
    backlog.text.erase(0, kBacklogBytes / 2);
  }
  filled_.notify_one();
}

void Logs::write(const std::stop_token& token) {
  std::unique_lock lock(mutex_);
  while (filled_.wait(lock, token, [this] { return !backlogs_.empty(); })) {
    const auto taken = std::exchange(backlogs_, {});
    lock.unlock();
    for (const auto& [path, backlog] : taken) {
      log::LogFile file(path, kLogBytes);
      if (backlog.lost_bytes > 0)
        file.append('\n' + own_line(std::to_string(backlog.lost_bytes) +
                                    " bytes arrived faster than they could be written, and were dropped"));
      file.append(backlog.text);
    }
    lock.lock();
  }
}

void Output::take(std::string_view text) {
  const std::lock_guard lock(mutex_);
  logs_.append(file_, text);
  is_in_line_ = !text.ends_with('\n');
  recent_ += text;
  if (recent_.size() > kRecentBytes) recent_.erase(0, recent_.size() - kRecentBytes);
}

void Output::note(const std::string& event) {
  const std::lock_guard lock(mutex_);
  logs_.append(file_, (std::exchange(is_in_line_, false) ? "\n" : "") + own_line(event));
}

std::string Output::last_line(std::string_view prefix) const {
  const std::lock_guard lock(mutex_);
  for (std::string_view text = recent_; !text.empty();) {
    const std::size_t start = text.find_last_of("\r\n") + 1;
    const std::string_view line = text.substr(start);
    if (line.starts_with(prefix) && line.find_first_not_of(" \t", prefix.size()) != std::string_view::npos)
      return printable(line.substr(prefix.size(), kQuotedBytes));
    text = text.substr(0, start > 0 ? start - 1 : 0);
  }
  return {};
}

void Output::forget() {
  const std::lock_guard lock(mutex_);
  recent_.clear();
}

}  // namespace clus::runner::processes
