#pragma once
// A replica behind a server on loopback, as a daemon has it.
#include <atomic>
#include <functional>

#include "../../files.hpp"
#include "../../net/site.hpp"
#include "service/service.hpp"
#include "store/remote/remote_store.hpp"
#include "store/remote/wire.hpp"

namespace clus::store::test {

class Served {
 public:
  // Sees each request first, and returns false when it has dealt with it.
  using Filter = std::function<bool(const net::Request&, net::Reply&)>;

  Served(Replica& replica, const std::string& copy, Owners& owners, const Filter& filter = {},
         const net::Limits& limits = remote::Service::limits())
      : service_(replica, copy, owners, clock_),
        server_(
            [this, filter](const net::Request& request, net::Reply reply) {
              if (!filter || filter(request, reply)) serve(request, std::move(reply));
            },
            limits),
        address_{"127.0.0.1", *server_.listen({"127.0.0.1", 0, net::test::tls(net::test::machine())})} {
    const net::Identity program = net::test::program();
    certificate_ = folder_.write("program.pem", program.certificate + program.key + program.authorities);
  }

  Opened open() const { return open_remote({address_}, certificate_); }
  Opened open_before(const Served& next) const { return open_remote({address_, next.address_}, certificate_); }
  void stop() { server_.stop(); }

 private:
  struct Everything final : remote::Permit {
    Result<std::vector<Guard>> check_change(const Txn&) override { return std::vector<Guard>(); }
    Status check_hold(const std::string&) override { return {}; }
    void note_change(const Txn&, const Result<TxnResult>&) override {}
  };

  // Unlike a daemon it compacts when it is asked to: the suite of every store needs a past that is gone.
  void serve(const net::Request& request, net::Reply reply) {
    Everything permit;
    if (request.target != remote::CompactRequest::kTarget) return service_.serve(request, std::move(reply), permit);
    const Status done = service_.copy().compact(remote::from_wire<remote::CompactRequest>(request.body)->revision);
    reply.answer(200, remote::to_wire(done.error()));
  }

  const clus::test::Folder folder_;
  const SystemClock clock_{};
  remote::Service service_;
  net::HttpServer server_;
  const net::Address address_;
  std::string certificate_;
};

}  // namespace clus::store::test
