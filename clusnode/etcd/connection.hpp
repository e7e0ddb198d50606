#pragma once
// A connection to a member of etcd. Over a Unix socket, which is how a daemon reaches its own member, reads, transactions
// and watches go by gRPC: turning JSON into gRPC and back is more work for a member than the request itself. All else goes to
// the gateway.
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "net/http_connection.hpp"
#include "store/etcd/grpc/channel.hpp"

namespace clus::store::etcd {

// A request refers to what it is made of.
struct GatewayRequest {
  std::string_view path;
  const std::string& json;
};
struct RangeRequest {
  const Range& query;
  Revision at;  // 0: the newest
};
struct TxnRequest {
  const Txn& txn;
};
struct WatchRequest {  // of every key
  Revision from;
  bool with_before;
};
using Request = std::variant<GatewayRequest, RangeRequest, TxnRequest, WatchRequest>;

// Works like a net::HttpConnection to the gateway. messages.hpp reads the answers, whichever way they came.
class Connection {
 public:
  explicit Connection(net::Address member);

  const net::Address& address() const noexcept { return gateway_.address(); }
  bool connected() const noexcept { return gateway_.connected() || (grpc_ && grpc_->connected()); }

  // A Unix socket is connected by the first request that needs it: a member does not end while a client has said nothing.
  Status connect(net::Deadline deadline) { return grpc_ ? Status{} : gateway_.connect(deadline); }

  // A member without a leader refuses the request at once.
  Status post(const Request& request, net::Deadline deadline);
  Status post(std::string_view path, const net::Headers& headers, const std::string& json, net::Deadline deadline);

  Result<net::Answer> answer(net::Deadline deadline);
  Result<std::string> line(net::Deadline deadline);

  void wake();
  void close() noexcept;

 private:
  Status call(std::string_view method, const std::string& message, net::Deadline deadline);

  net::HttpConnection gateway_;
  std::optional<grpc::Channel> grpc_;
  bool has_called_ = false;  // the last request went by gRPC
};

}  // namespace clus::store::etcd
