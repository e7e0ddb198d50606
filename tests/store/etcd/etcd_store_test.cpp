#include "store/etcd/etcd_store.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "../../files.hpp"
#include "store/etcd/members.hpp"

namespace clus::store::etcd {
namespace {

TEST(EtcdStore, sends_transactions_over_a_unix_socket_by_grpc) {
  const clus::test::Folder folder;
  std::filesystem::create_directories(folder.path());
  const net::Address member{.socket = clus::test::utf8(folder / "member")};
  sockaddr_un address{AF_UNIX, {}};
  member.socket.copy(address.sun_path, sizeof address.sun_path - 1);
  const int listener = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  ASSERT_EQ(::bind(listener, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  ASSERT_EQ(::listen(listener, 8), 0);

  const auto impatient = std::make_shared<Members>(std::vector{member}, Timing{.longest = {}});
  EXPECT_EQ(open_etcd(impatient).store->txn({.then = {Range{.key = "a"}}}).error(), Error::Unavailable);

  const int client = ::accept(listener, nullptr, nullptr);
  std::string request(1'000, '\0');
  EXPECT_GT(::read(client, request.data(), request.size()), 0);
  EXPECT_TRUE(request.starts_with("PRI * HTTP/2.0"));
  ::close(client);
  ::close(listener);
}

}  // namespace
}  // namespace clus::store::etcd
