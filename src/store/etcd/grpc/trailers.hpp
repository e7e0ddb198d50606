#pragma once
// How a call of gRPC has ended. Its trailers are written in HPACK (RFC 7541), without a dynamic table: Channel permits none.
#include <string_view>

#include "store/etcd/messages.hpp"

namespace clus::store::etcd::grpc {

// Returns the fields grpc-status and grpc-message. The code is 0 when the block cannot be read, too.
Refusal read_trailers(std::string_view block);

}  // namespace clus::store::etcd::grpc
