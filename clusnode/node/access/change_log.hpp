#pragma once
// The audit log: records who wrote which keys through this daemon, but never the values. Lines are buffered and flushed
// five times per second, so that writes rarely wait for the file. Thread-safe.
#include <cstddef>
#include <mutex>
#include <string>

#include "base/clock.hpp"
#include "base/log_file.hpp"
#include "http/http_server.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "store/store.hpp"

namespace clus::node {

inline Path change_log_of(const Files& files) { return files.log().parent_path() / "changes.log"; }

// Describes a client for a log line, by its user and process or by its certificate.
std::string caller_text(const net::Peer& peer);

class ChangeLog {
 public:
  // Opens the log, which rotates to "<file>.1" when it would exceed `most_bytes`.
  ChangeLog(const Path& file, const Clock& clock, std::size_t most_bytes = 16u << 20);
  ~ChangeLog();
  ChangeLog(const ChangeLog&) = delete;
  ChangeLog& operator=(const ChangeLog&) = delete;

  // Logs a transaction, unless it is known to have changed nothing.
  void note(const net::Peer& peer, const store::Txn& txn, const Result<store::TxnResult>& result);
  void note_refusal(const net::Peer& peer, const store::Txn& txn);

 private:
  void add(const net::Peer& peer, const std::string& outcome, const std::string& changes);
  void flush();

  const Clock& clock_;
  const std::size_t most_waiting_;
  std::mutex file_mutex_;  // locked before mutex_
  log::LogFile file_;
  std::mutex mutex_;
  std::string waiting_;
  Rounds rounds_{std::chrono::milliseconds(200), [this] { flush(); }};
};

}  // namespace clus::node
