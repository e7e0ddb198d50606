#include "node/access/local_certificate.hpp"

#include <algorithm>
#include <utility>

#include "net/tls/certificate_reader.hpp"
#include "node/host/programs.hpp"

namespace clus::node {

LocalCertificate::LocalCertificate(const Files& files, net::SiteKeys keys, Machine self, Time now)
    : file_(files.local_certificate()),
      keys_(std::move(keys)),
      self_(std::move(self)),
      serial_(net::facts_in_pem(read_file(file_).value_or("")).serial),
      next_serial_(serial_),
      written_(now) {}

bool LocalCertificate::admits(const net::Peer& peer) const {
  if (!peer.origin.starts_with("127.")) return false;
  const std::string& serial = peer.certificate.serial;
  const std::lock_guard lock(mutex_);
  const auto replaced = replaced_.find(serial);
  return serial == serial_ || serial == next_serial_ || (replaced != replaced_.end() && peer.since <= replaced->second);
}

bool LocalCertificate::is_new(Time now) const {
  // How long a certificate counts as new; well below a client's retry timeout.
  constexpr std::chrono::seconds kMoment{2};
  const std::lock_guard lock(mutex_);
  return now - written_ < kMoment;
}

void LocalCertificate::renew_if_due(Time now) {
  std::unique_lock lock(mutex_);
  if (now - written_ < kLife && !serial_.empty()) return;
  const std::string text = local_certificate_file(keys_, self_);
  // Start accepting the new certificate before the file is written, since clients may read it at once.
  next_serial_ = net::facts_in_pem(text).serial;
  lock.unlock();
  write_file(file_, text, 0644);
  lock.lock();
  written_ = std::max(now, std::chrono::steady_clock::now());
  replaced_[std::exchange(serial_, next_serial_)] = written_;
}

}  // namespace clus::node
