#include "store/etcd/read_buffer.hpp"

#include "store/contain.hpp"
#include "store/etcd/members.hpp"
#include "store/etcd/messages.hpp"

namespace clus::store::etcd {

bool has_inflated_buffers(const TxnResult& result) {
  std::size_t rows = 0;
  for (const Response& response : result.responses) {
    if (const auto* deletion = std::get_if<DeleteResult>(&response)) rows += deletion->deleted;
  }
  return rows > kMaxOps;
}

void BufferShrinker::start(const std::vector<net::Address>& members) noexcept {
  constexpr int kAtOnce = 3, kRounds = 2;
  const std::lock_guard lock(mutex_);
  requests_.clear();
  const net::Deadline deadline = net::Clock::now() + kPatience;
  const auto ask = [deadline](const net::Address& member, std::string_view path, const std::string& body, int times) {
    (void)contain(Error::NoSystemResources, [&]() -> Status {
      net::HttpConnection connection(member);
      while (times > 0 && net::ask_over(connection, path, body, deadline)) --times;
      return {};
    });
  };
  (void)contain(Error::NoSystemResources, [&]() -> Status {
    // Make each member free its buffers. A lease grant, a write without a key, frees the write buffer, which would
    // become the next read buffer. A physical compaction forces a commit. Two commits must follow the grant with no
    // lease renewal in between, so send several compactions at once, twice.
    for (const net::Address& member : members) {
      requests_.emplace_back(ask, member, "/v3/lease/grant", grant_request(std::chrono::seconds(1)), 1);
      for (int i = 0; i < kAtOnce; ++i)
        requests_.emplace_back(ask, member, "/v3/kv/compaction", R"({"revision":"-1","physical":true})", kRounds);
    }
    return {};
  });
}

}  // namespace clus::store::etcd
