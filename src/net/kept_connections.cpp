#include "net/kept_connections.hpp"

#include <algorithm>

#include "base/cause.hpp"

namespace clus::net {

Result<Answer> KeptConnections::ask(const Address& address, std::string_view target, const std::string& body,
                                    Deadline deadline) {
  Line line = take(address);
  HttpConnection& connection = *line.connection;
  const bool was_kept = connection.connected();
  Result<Answer> answer = ask_over(connection, target, body, deadline);
  if (was_kept && !answer && answer.error() != Error::WaitTimeout) {
    cause::forget();
    answer = ask_over(connection, target, body, deadline);
  }
  // Pool the connection only after success. After a timeout, a late response would be taken for the next request's.
  if (answer && connection.connected()) {
    const std::lock_guard lock(mutex_);
    idle_.push_back(std::move(line));
  }
  return answer;
}

KeptConnections::Line KeptConnections::take(const Address& address) {
  const std::lock_guard lock(mutex_);
  std::erase_if(idle_, [last = Clock::now() - oldest_](const Line& each) { return each.made <= last; });
  const auto found = std::ranges::find(idle_, address, [](const Line& each) { return each.connection->address(); });
  if (found == idle_.end()) return {std::make_unique<HttpConnection>(address)};
  Line line = std::move(*found);
  idle_.erase(found);
  return line;
}

}  // namespace clus::net
