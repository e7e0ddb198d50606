#include "net/kept_connections.hpp"

#include <algorithm>

#include "base/cause.hpp"

namespace clus::net {

Result<Answer> KeptConnections::ask(const Address& address, std::string_view target, const std::string& body,
                                    Deadline deadline) {
  auto connection = take(address);
  const bool was_kept = connection->connected();
  Result<Answer> answer = ask_over(*connection, target, body, deadline);
  if (was_kept && !answer && answer.error() != Error::WaitTimeout) {
    cause::forget();
    answer = ask_over(*connection, target, body, deadline);
  }
  if (answer && connection->connected()) {  // a late answer would be taken for that to the next request
    const std::lock_guard lock(mutex_);
    idle_.push_back({std::move(connection), Clock::now()});
  }
  return answer;
}

std::unique_ptr<HttpConnection> KeptConnections::take(const Address& address) {
  const std::lock_guard lock(mutex_);
  std::erase_if(idle_, [last = Clock::now() - rest_](const Idle& each) { return each.since <= last; });
  const auto found = std::find_if(idle_.rbegin(), idle_.rend(),  // the newest, so that spare ones rest
                                  [&](const Idle& each) { return each.connection->address() == address; });
  if (found == idle_.rend()) return std::make_unique<HttpConnection>(address);
  auto connection = std::move(found->connection);
  idle_.erase(std::next(found).base());
  return connection;
}

}  // namespace clus::net
