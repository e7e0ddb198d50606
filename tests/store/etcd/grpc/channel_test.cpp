// Against a member that the test plays, frame by frame. What etcd does send is tested in ../connection_test.cpp.
#include "store/etcd/grpc/channel.hpp"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <utility>

#include "../../../files.hpp"

namespace clus::store::etcd::grpc {
namespace {

using namespace std::string_literals;

enum Type : char { kData = 0, kHeaders = 1, kReset = 3, kSettings = 4, kGoAway = 7 };
constexpr char kEndStream = 1, kEndHeaders = 4;

std::string number(std::size_t small) { return "\0\0\0"s + static_cast<char>(small); }
std::string frame(Type type, char flags, std::size_t stream, const std::string& payload) {
  return number(payload.size()).substr(1) + static_cast<char>(type) + flags + number(stream) + payload;
}
std::string headers(std::size_t stream) { return frame(kHeaders, kEndHeaders, stream, "\x88"); }  // status 200
std::string data(std::size_t stream, const std::string& message) {
  return frame(kData, 0, stream, '\0' + number(message.size()) + message);
}
std::string trailers(std::size_t stream, const std::string& fields) {
  return frame(kHeaders, kEndHeaders | kEndStream, stream, fields);
}
std::string go_away(std::size_t last_stream) { return frame(kGoAway, 0, 0, number(last_stream) + number(0)); }

const std::string kGone = "\x40\x0Bgrpc-status\x02"s + "14" + "\x40\x0Cgrpc-message\x04gone";

class GrpcChannel : public testing::Test {
 protected:
  GrpcChannel() {
    std::filesystem::create_directories(folder_.path());
    sockaddr_un address{AF_UNIX, {}};
    member_.socket.copy(address.sun_path, sizeof address.sun_path - 1);
    EXPECT_EQ(::bind(listener_, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
    EXPECT_EQ(::listen(listener_, 8), 0);
  }
  ~GrpcChannel() override {
    ::close(client_);
    ::close(listener_);
  }

  static net::Deadline in_time() { return net::Clock::now() + std::chrono::seconds(30); }

  // Whether there is a new connection.
  bool accept() {
    const int client = ::accept(listener_, nullptr, nullptr);
    if (client < 0) return false;
    ::close(std::exchange(client_, client));
    return true;
  }
  // Returns whether it came by a new connection.
  bool call() {
    EXPECT_TRUE(channel_.call("/a/b", "request", in_time()));
    const bool is_new = accept();
    if (is_new) answer(frame(kSettings, 0, 0, ""));
    return is_new;
  }
  void answer(const std::string& frames) const {
    EXPECT_EQ(::send(client_, frames.data(), frames.size(), MSG_NOSIGNAL), std::ssize(frames));
  }
  std::string message() {
    const auto next = channel_.message(in_time());
    return next ? *next : "no message";
  }

  const clus::test::Folder folder_;
  const net::Address member_{.socket = clus::test::utf8(folder_ / "member")};
  const int listener_ = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  int client_ = -1;
  Channel channel_{member_};
};

TEST_F(GrpcChannel, gives_the_messages_and_then_the_end) {
  call();
  answer(headers(1) + data(1, "one") + frame(kData, 0, 1, '\0' + number(3) + "t"));
  EXPECT_EQ(message(), "one");
  EXPECT_EQ(channel_.message(net::Clock::now()).error(), Error::WaitTimeout);
  answer(frame(kData, 0, 1, "wo") + trailers(1, kGone));
  EXPECT_EQ(message(), "two");
  EXPECT_EQ(channel_.message(in_time()).error(), Error::NoMoreItems);
  EXPECT_EQ(channel_.end().code, 14);
  EXPECT_EQ(channel_.end().text, "gone");
}

TEST_F(GrpcChannel, drops_what_comes_for_an_earlier_call) {
  call();
  EXPECT_FALSE(call());
  answer(headers(1) + data(1, "old") + trailers(1, kGone) + headers(3) + data(3, "new"));
  EXPECT_EQ(message(), "new");
  answer(trailers(3, "\xBF"));  // the field grpc-status of the earlier call
  EXPECT_EQ(channel_.message(in_time()).error(), Error::NoMoreItems);
  EXPECT_EQ(channel_.end().code, 14);
  EXPECT_EQ(channel_.end().text, "");
}

TEST_F(GrpcChannel, ends_a_call_that_is_reset) {
  call();
  answer(frame(kReset, 0, 1, number(2)));
  EXPECT_EQ(channel_.message(in_time()).error(), Error::NoMoreItems);
  EXPECT_EQ(channel_.end().code, 0);
}

TEST_F(GrpcChannel, hears_out_a_member_that_says_goodbye_and_then_connects_anew) {
  call();
  answer(go_away(1) + headers(1));
  EXPECT_EQ(channel_.message(net::Clock::now()).error(), Error::WaitTimeout);
  answer(data(1, "last"));
  EXPECT_EQ(message(), "last");
  EXPECT_TRUE(call());
}

TEST_F(GrpcChannel, fails_without_waiting_when_no_answer_can_come) {
  for (const std::string& frames :
       {go_away(0), "HTTP/1.1 400 Bad Request\r\n\r\n"s, data(1, "without headers"),
        headers(1) + trailers(1, kGone + "\xFE"), headers(1) + frame(kData, kEndStream, 1, "")}) {
    EXPECT_TRUE(call());
    answer(frames);
    EXPECT_EQ(channel_.message(in_time()).error(), Error::ReadFault) << testing::PrintToString(frames);
    EXPECT_FALSE(channel_.connected());
  }
}

TEST_F(GrpcChannel, never_sends_the_rest_of_a_request_that_was_late) {
  const std::string request(100'000, 'x');  // more than the first window
  EXPECT_EQ(channel_.call("/a/b", request, net::Clock::now()).error(), Error::WaitTimeout);
  ASSERT_FALSE(channel_.connected());
  ASSERT_TRUE(accept());
  std::string got(request.size(), '\0');
  EXPECT_LT(::recv(client_, got.data(), got.size(), MSG_WAITALL), std::ssize(request));
}

}  // namespace
}  // namespace clus::store::etcd::grpc
