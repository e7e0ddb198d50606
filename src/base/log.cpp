// spdlog names no level in capitals by itself; this is the only file that sees its headers.
#define SPDLOG_LEVEL_NAMES {"TRACE", "DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL", "OFF"}
#define SPDLOG_NO_THREAD_ID   // no line has it, and asking is a system call

#include "base/log.hpp"

#include <spdlog/details/null_mutex.h>
#include <spdlog/logger.h>
#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/base_sink.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <memory>
#include <new>
#include <string>
#include <utility>

#include "base/log_batch.hpp"
#include "base/log_file.hpp"
#include "base/log_stamp.hpp"
#include "base/sleep.hpp"
#include "base/sync.hpp"
#include "base/text.hpp"

namespace clus::log {

namespace {

constexpr std::size_t kMaxMessage = 8192;  // bytes; the bound on the file needs one on the line
constexpr std::size_t kMaxComputer = 63;   // bytes: a DNS label
constexpr int kForkedChildTries = 100;     // of a millisecond
constexpr std::size_t kMaxBatch = 4096;    // bytes: the least size of a log file

class FileSink final : public spdlog::sinks::base_sink<spdlog::details::null_mutex> {
 public:
  FileSink(const std::string& path, std::size_t max_bytes) : file_(path, max_bytes) {}
  Result<std::size_t> check() { return file_.check(); }
  void collect() { collects_ = true; }     // until the next flush

 protected:
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    if (collected_.size() + line.size() > kMaxBatch) write_collected();
    if (collects_) collected_.append(line.data(), line.size());
    else file_.append({line.data(), line.size()});
  }
  void flush_() override {
    collects_ = false;
    write_collected();
  }

 private:
  void write_collected() {
    if (!collected_.empty()) file_.append(std::exchange(collected_, {}));
  }

  LogFile file_;
  std::string collected_;
  bool collects_ = false;
};

class ConsoleSink final : public spdlog::sinks::base_sink<spdlog::details::null_mutex> {
 protected:
  void sink_it_(const spdlog::details::log_msg& message) override {
    spdlog::memory_buf_t line;
    formatter_->format(message, line);
    system::write_to_stderr({line.data(), line.size()});
  }
  void flush_() override {}
};

// The keys of is_news(), as hashes. It outlasts close(), because a program that polls opens the log for each call.
class RecentKeys {
 public:
  void note_file(const std::string& file, bool is_empty) {
    const std::size_t hash = std::hash<std::string>()(file);
    if (std::exchange(file_, hash) != hash || is_empty) added_ = 0;
  }

  bool add(std::string_view key) {
    const Entry entry{std::hash<std::string_view>()(key) + system::process_id(), std::chrono::steady_clock::now()};
    for (std::size_t i = 0; i < std::min(added_, entries_.size()); ++i)
      if (entries_[i].hash == entry.hash && entry.at - entries_[i].at < std::chrono::minutes(10)) return false;
    entries_[added_++ % entries_.size()] = entry;
    return true;
  }

 private:
  struct Entry {
    std::size_t hash = 0;
    std::chrono::steady_clock::time_point at{};
  };
  std::array<Entry, 1024> entries_{};
  std::size_t added_ = 0, file_ = 0;
};

// Everything below has no destructor: what is allocated goes with the last close().
constinit Mutex g_lock;
constinit spdlog::logger* g_file = nullptr;             // guarded by g_lock
constinit spdlog::logger* g_console = nullptr;          // guarded by g_lock
constinit unsigned g_opened = 0;                        // guarded by g_lock
constinit RecentKeys g_recent;                          // guarded by g_lock
constinit std::atomic<unsigned> g_without_repeats{0};
constinit std::atomic<Level> g_level{Level::Off};       // what is below needs no lock
constinit std::atomic<unsigned long> g_locker_process{0};  // the process that last took g_lock
constinit std::atomic<std::int64_t> g_clock_offset_ms{0};
constinit std::atomic<std::string (*)()> g_computer_source{nullptr};

// After a fork a thread that the child does not have may hold the lock for ever. So the child waits for it briefly,
// until it has had it once.
class Locked {
 public:
  Locked() : held_(take()) {}
  ~Locked() {
    if (held_) g_lock.unlock();
  }
  Locked(const Locked&) = delete;
  Locked& operator=(const Locked&) = delete;
  explicit operator bool() const { return held_; }

 private:
  static bool take() {
    const unsigned long self = system::process_id();
    for (int tries = kForkedChildTries; !has_been_had_by(self); --tries) {
      if (tries == 0) return false;
      if (g_lock.try_lock()) return note(self);
      sleep_us(1'000);
    }
    g_lock.lock();
    return note(self);
  }

  // Asked anew each time: as soon as one thread of a child has had the lock, the others may wait for it as long as they like.
  static bool has_been_had_by(unsigned long self) {
    const unsigned long last = g_locker_process.load(std::memory_order_relaxed);
    return last == self || last == 0;
  }

  static bool note(unsigned long self) {
    g_locker_process.store(self, std::memory_order_relaxed);
    return true;
  }

  const bool held_;
};

spdlog::level::level_enum to_spdlog(Level level) {
  switch (level) {
    case Level::Debug: return spdlog::level::debug;
    case Level::Info: return spdlog::level::info;
    case Level::Warning: return spdlog::level::warn;
    case Level::Error: return spdlog::level::err;
    case Level::Off: break;
  }
  return spdlog::level::off;
}

spdlog::logger* start(const spdlog::sink_ptr& sink, Level level) {
  sink->set_formatter(std::make_unique<spdlog::pattern_formatter>("%Y-%m-%d %H:%M:%S.%e [%P%n] %l %v",
                                                                  spdlog::pattern_time_type::utc, "\n"));
  auto logger = std::make_unique<spdlog::logger>("clusapi", sink);
  logger->set_level(to_spdlog(level));
  logger->set_error_handler([](const std::string&) {});  // the default one writes to the guest's stderr
  g_level.store(std::min(level, g_level.load(std::memory_order_relaxed)), std::memory_order_relaxed);
  return logger.release();
}

Status start_file(const Settings& settings) {
  const auto sink = std::make_shared<FileSink>(settings.file, settings.max_bytes);
  const auto size = sink->check();
  if (!size) return size.error();
  g_recent.note_file(settings.file, *size == 0);
  g_file = start(sink, settings.level);
  return {};
}

// What the message adds to the log: one line of bounded length. Four bytes more than are kept, so that no character is
// cut before it has been looked at.
std::string as_line(std::string_view message) {
  std::string text = printable(message.substr(0, kMaxMessage + 4));
  if (text.size() <= kMaxMessage) return text;
  text.resize(valid_utf8(std::string_view(text).substr(0, kMaxMessage)));
  return text + "...";
}

void write(Level level, std::string_view message) noexcept {
  if (level < g_level.load(std::memory_order_relaxed)) return;
  if (level >= Level::Warning && g_without_repeats.load(std::memory_order_relaxed) != 0 && !is_news(message)) return;
  try {
    const std::string line = as_line(message);
    const auto source = g_computer_source.load();
    std::string computer = source ? printable(source().substr(0, kMaxComputer)) : std::string();
    if (!computer.empty()) computer.insert(0, 1, ' ');
    const Locked locked;
    if (!locked) return;
    const auto time = spdlog::log_clock::now() + std::chrono::milliseconds(clock_offset_ms());
    for (spdlog::logger* const logger : {g_file, g_console})
      if (logger && logger->should_log(to_spdlog(level)))
        logger->sinks().front()->log({time, {}, computer, to_spdlog(level), line});
  } catch (...) {  // a log is no reason for anything to fail
  }
}

}  // namespace

Status open(const Settings& settings) noexcept {
  try {
    const Locked locked;
    if (!locked) return Error::LockViolation;
    ++g_opened;
    if (!g_console && settings.console != Level::Off) g_console = start(std::make_shared<ConsoleSink>(), settings.console);
    if (g_file || settings.level == Level::Off || settings.file.empty()) return {};
    return start_file(settings);
  } catch (const std::bad_alloc&) {
    return Error::NotEnoughMemory;
  } catch (...) {
    return Error::InternalError;
  }
}

void close() noexcept {
  const Locked locked;
  if (!locked || g_opened == 0 || --g_opened != 0) return;
  g_level.store(Level::Off, std::memory_order_relaxed);
  delete std::exchange(g_file, nullptr);
  delete std::exchange(g_console, nullptr);
}

Batch::Batch() noexcept {
  const Locked locked;
  if (locked && g_file) static_cast<FileSink&>(*g_file->sinks().front()).collect();
}

Batch::~Batch() {
  const Locked locked;
  if (locked && g_file) g_file->flush();     // which lets no exception out
}

bool is_news(std::string_view key) noexcept {
  if (!takes(Level::Error)) return false;
  const Locked locked;
  return locked && g_recent.add(key);
}

WithoutRepeats::WithoutRepeats() noexcept { ++g_without_repeats; }
WithoutRepeats::~WithoutRepeats() { --g_without_repeats; }

void set_clock_offset(std::int64_t offset_ms) noexcept { g_clock_offset_ms.store(offset_ms, std::memory_order_relaxed); }

std::int64_t clock_offset_ms() noexcept { return g_clock_offset_ms.load(std::memory_order_relaxed); }

void set_computer_source(std::string (*name)()) noexcept { g_computer_source.store(name); }

bool takes(Level level) noexcept { return level != Level::Off && level >= g_level.load(std::memory_order_relaxed); }

void debug(std::string_view message) noexcept { write(Level::Debug, message); }
void info(std::string_view message) noexcept { write(Level::Info, message); }
void warning(std::string_view message) noexcept { write(Level::Warning, message); }
void error(std::string_view message) noexcept { write(Level::Error, message); }

}  // namespace clus::log
