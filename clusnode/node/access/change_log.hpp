#pragma once
// The log of who has changed what through this daemon. It has keys, never values. Lines are collected and written
// several times a second, so that no change waits for the file. Threads: any.
#include <cstddef>
#include <mutex>
#include <string>

#include "base/clock.hpp"
#include "base/log_file.hpp"
#include "net/server/http_server.hpp"
#include "node/daemon/rounds.hpp"
#include "node/host/files.hpp"
#include "store/store.hpp"

namespace clus::node {

inline Path change_log_of(const Files& files) { return files.log().parent_path() / "changes.log"; }

// Returns who the peer is, in words for one line.
std::string caller_text(const net::Peer& peer);

class ChangeLog {
 public:
  // A file that would exceed `most_bytes` replaces the one before it, whose name ends with ".1".
  ChangeLog(const Path& file, const Clock& clock, std::size_t most_bytes = 16u << 20);
  ~ChangeLog();
  ChangeLog(const ChangeLog&) = delete;
  ChangeLog& operator=(const ChangeLog&) = delete;

  // A transaction that is known to have changed nothing gets no line.
  void note(const net::Peer& peer, const store::Txn& txn, const Result<store::TxnResult>& result);
  void note_refusal(const net::Peer& peer, const store::Txn& txn);

 private:
  void add(const net::Peer& peer, const std::string& outcome, const std::string& changes);
  void flush();

  const Clock& clock_;
  const std::size_t most_waiting_;
  std::mutex file_mutex_;  // is taken first
  log::LogFile file_;
  std::mutex mutex_;
  std::string waiting_;
  Rounds rounds_{std::chrono::milliseconds(200), [this] { flush(); }};
};

}  // namespace clus::node
