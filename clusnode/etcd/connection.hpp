#pragma once
// A connection to one etcd member. Over a Unix socket, which a daemon uses for its local member, reads, transactions
// and watches use gRPC, because converting JSON costs etcd more than the request itself. All other requests use etcd's
// JSON gateway.
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "net/http_connection.hpp"
#include "store/etcd/grpc/channel.hpp"
#include "store/etcd/messages.hpp"

namespace clus::store::etcd {

// A request to etcd's JSON gateway. Like all request types, it references its arguments instead of copying them.
struct GatewayRequest {
  std::string_view path;
  const std::string& json;
};
struct RangeRequest {
  const Range& query;
  Revision at;  // the revision to read; 0 for the newest
};
struct TxnRequest {
  const Txn& txn;
};
struct WatchRequest {  // watches all keys
  Revision from;
  bool with_before;
};
using Request = std::variant<GatewayRequest, RangeRequest, TxnRequest, WatchRequest>;

// A connection to one etcd member, over gRPC or JSON. The methods behave like those of net::HttpConnection.
class Connection {
 public:
  explicit Connection(net::Address member);

  const net::Address& address() const noexcept { return gateway_.address(); }
  bool connected() const noexcept { return gateway_.connected() || (grpc_ && grpc_->connected()); }

  // Connects to a TCP member. Does nothing for a Unix socket, which the first request connects, because a connected
  // client that has sent nothing keeps etcd from exiting.
  Status connect(net::Deadline deadline) { return grpc_ ? Status{} : gateway_.connect(deadline); }

  // Sends a request, which the member rejects immediately if it has no leader.
  Status post(const Request& request, net::Deadline deadline);
  Status post(std::string_view path, const net::Headers& headers, const std::string& json, net::Deadline deadline);

  Result<net::Answer> answer(net::Deadline deadline);
  Result<std::string> line(net::Deadline deadline);

  // Returns the format of what answer() or line() has last returned.
  Format format() const noexcept { return format_; }

  void wake();
  void close() noexcept;

 private:
  Status call(std::string_view method, const std::string& message, net::Deadline deadline);

  net::HttpConnection gateway_;
  std::optional<grpc::Channel> grpc_;
  Format format_ = Format::Json;  // of the last request, until a refusal, which is always JSON
};

}  // namespace clus::store::etcd
