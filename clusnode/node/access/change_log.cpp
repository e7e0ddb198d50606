#include "node/access/change_log.hpp"

#include <algorithm>
#include <ctime>
#include <string_view>
#include <utility>
#include <vector>

#include "base/log.hpp"
#include "base/text.hpp"
#include "certificates/site_certificates.hpp"
#include "model/ground/keys.hpp"

namespace clus::node {
namespace {

// Quotes, truncates and escapes client-supplied text, so that it cannot end the quotation or the log line.
std::string in_quotes(std::string_view text) {
  constexpr std::size_t kLongest = 200;
  std::string quotation = "\"";
  for (const char each : printable(text.substr(0, kLongest))) {
    if (each == '"')
      quotation += "\\x22";
    else
      quotation += each;
  }
  return quotation + (text.size() > kLongest ? "\"..." : "\"");
}

std::string stamp_of(Millis time_ms) {
  const std::time_t seconds = time_ms / 1'000;
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  char text[32];
  const std::size_t size = std::strftime(text, sizeof text, "%F %T.", &parts);
  return std::string(text, size) + std::to_string(1'000 + time_ms % 1'000).substr(1);
}

// Summarizes a transaction for the log: names its first few puts and deletions, and counts the rest.
class Summary {
 public:
  void add(const store::Op& op) {
    if (const auto* put = std::get_if<store::Put>(&op)) add("put ", put->key, {});
    if (const auto* erase = std::get_if<store::Delete>(&op)) add("delete ", erase->key, erase->end);
  }

  std::string text() const {
    if (count_ == 0) return signature_;
    return count_ <= kMostNamed ? named_ : named_ + " and " + std::to_string(count_ - kMostNamed) + " more";
  }

 private:
  static constexpr std::size_t kMostNamed = 5;

  // Returns whether `key` is a sequence key, which transactions update only to signal a change. The log names a
  // transaction's first sequence key only if nothing else has changed.
  static bool is_signature(std::string_view key) {
    constexpr std::size_t kId = 2;  // offset of the cluster ID, after "c/"
    if (key == model::keys::kSeq) return true;
    return key.ends_with("/seq") && key == model::keys::seq(key.substr(kId, key.find('/', kId) - kId));
  }

  void add(const char* verb, const std::string& key, const std::string& end) {
    if (end.empty() && is_signature(key) && signature_.empty()) {
      signature_ = verb + in_quotes(key);
    } else if (++count_ <= kMostNamed) {
      named_.append(count_ == 1 ? "" : ", ").append(verb).append(in_quotes(key));
      if (!end.empty()) named_ += end == store::prefix_end(key) ? "*" : " to " + in_quotes(end);
    }
  }

  std::string named_, signature_;
  std::size_t count_ = 0;
};

std::string summary_of_both_branches(const store::Txn& txn) {
  Summary summary;
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    for (const store::Op& op : *branch) summary.add(op);
  }
  return summary.text();
}

std::string summary_of_done(const store::Txn& txn, const store::TxnResult& result) {
  const std::vector<store::Op>& branch = result.succeeded ? txn.then : txn.otherwise;
  Summary summary;
  for (std::size_t i = 0; i < branch.size(); ++i) {
    const auto* erased = std::get_if<store::DeleteResult>(&result.responses.at(i));
    if (erased == nullptr || erased->deleted != 0) summary.add(branch[i]);
  }
  return summary.text();
}

}  // namespace

std::string caller_text(const net::Peer& peer) {
  if (peer.user) {
    return "user " + std::to_string(*peer.user) + " process " + std::to_string(peer.process) + ' ' +
           in_quotes(peer.program);
  }
  const net::CertificateFacts& certificate = peer.certificate;
  switch (net::holder_of(certificate)) {
    case net::Holder::Machine:
      return "machine " + in_quotes(certificate.name) + " at " + peer.origin;
    case net::Holder::LocalProgram:
      return "local certificate " + (peer.socket_owner ? "of user " + std::to_string(*peer.socket_owner) + ' ' : "") +
             "at " + peer.origin;
    default:
      return "certificate " + in_quotes(certificate.name) + ' ' + certificate.serial + " at " + peer.origin;
  }
}

ChangeLog::ChangeLog(const Path& file, const Clock& clock, std::size_t most_bytes)
    : clock_(clock), most_waiting_(most_bytes / 16), file_(file.string(), most_bytes) {
  const std::lock_guard lock(file_mutex_);
  if (!file_.check())
    log::warning("Changes are not logged until " + file.string() + " can be written. Check its folder and the disk.");
}

ChangeLog::~ChangeLog() { flush(); }

void ChangeLog::note(const net::Peer& peer, const store::Txn& txn, const Result<store::TxnResult>& result) {
  if (result)
    add(peer, "revision " + std::to_string(result->revision), summary_of_done(txn, *result));
  else if (result.error() == Error::OutcomeUnknown)
    add(peer, "perhaps", summary_of_both_branches(txn));
}

void ChangeLog::note_refusal(const net::Peer& peer, const store::Txn& txn) {
  add(peer, "refused", summary_of_both_branches(txn));
}

void ChangeLog::add(const net::Peer& peer, const std::string& outcome, const std::string& changes) {
  if (changes.empty()) return;
  const std::string line = stamp_of(clock_.now()) + ' ' + outcome + ' ' + caller_text(peer) + ": " + changes + '\n';
  std::unique_lock lock(mutex_);
  waiting_ += line;
  if (waiting_.size() < most_waiting_) return;
  lock.unlock();
  flush();
}

void ChangeLog::flush() {
  const std::lock_guard writing(file_mutex_);
  std::unique_lock lock(mutex_);
  const std::string lines = std::exchange(waiting_, {});
  lock.unlock();
  if (!lines.empty()) file_.append(lines);
}

}  // namespace clus::node
