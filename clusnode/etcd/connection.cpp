#include "store/etcd/connection.hpp"

#include <utility>

#include "base/visit.hpp"
#include "store/etcd/grpc/protobuf.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::etcd {

Connection::Connection(net::Address member) : gateway_(std::move(member)) {
  if (!address().socket.empty()) grpc_.emplace(address());
}

Status Connection::post(const Request& request, net::Deadline deadline) {
  return std::visit(
      overloaded{
          [&](const GatewayRequest& any) { return post(any.path, with_leader(), any.json, deadline); },
          [&](const RangeRequest& read) {
            return grpc_ ? call("/etcdserverpb.KV/Range", grpc::range_request(read.query, read.at), deadline)
                         : post("/v3/kv/range", with_leader(), range_request(read.query, read.at), deadline);
          },
          [&](const TxnRequest& change) {
            return grpc_ ? call(grpc::txn_method(change.txn), grpc::txn_request(change.txn), deadline)
                         : post("/v3/kv/txn", with_leader(), txn_request(change.txn), deadline);
          },
          [&](const WatchRequest& watch) {
            return grpc_
                       ? call("/etcdserverpb.Watch/Watch", grpc::watch_request(watch.from, watch.with_before), deadline)
                       : post("/v3/watch", with_leader(), watch_request(watch.from, watch.with_before), deadline);
          },
      },
      request);
}

Status Connection::post(std::string_view path, const net::Headers& headers, const std::string& json,
                        net::Deadline deadline) {
  format_ = Format::Json;
  const Status there = grpc_ ? gateway_.connect(deadline) : Status{};
  return there ? gateway_.post(path, headers, json, deadline) : there;
}

Status Connection::call(std::string_view method, const std::string& message, net::Deadline deadline) {
  format_ = Format::Protobuf;
  return grpc_->call(method, message, deadline);
}

Result<net::Answer> Connection::answer(net::Deadline deadline) {
  if (format_ == Format::Json) return gateway_.answer(deadline);
  auto message = grpc_->message(deadline);
  // A gRPC call that returns a message has succeeded, so do not wait for its final status.
  if (message) return net::Answer{200, *std::move(message)};
  if (message.error() != Error::NoMoreItems) return message.error();
  format_ = Format::Json;
  return net::Answer{500, refusal_body(grpc_->end())};
}

Result<std::string> Connection::line(net::Deadline deadline) {
  return format_ == Format::Protobuf ? grpc_->message(deadline) : gateway_.line(deadline);
}

// Interrupts a blocked read. Only watches are interrupted, and watches use gRPC wherever it is available.
void Connection::wake() { grpc_ ? grpc_->wake() : gateway_.wake(); }

void Connection::close() noexcept {
  gateway_.close();
  if (grpc_) grpc_->close();
}

}  // namespace clus::store::etcd
