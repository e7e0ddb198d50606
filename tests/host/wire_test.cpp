#include "host/wire.hpp"

#include <gtest/gtest.h>

namespace clus::host {
namespace {

template <class Message>
void expect_to_arrive_byte_by_byte(const Message& message) {
  Frames frames;
  std::vector<Message> arrived;
  for (const char byte : encode(message) + encode(message)) {
    frames.add({&byte, 1});
    if (const auto taken = frames.take<Message>()) arrived.push_back(*taken);
  }
  EXPECT_TRUE(arrived == std::vector(2, message));
}

TEST(Wire, CarriesEveryField) {
  expect_to_arrive_byte_by_byte(Greeting{7, "file", "cluster", {"A=1", ""}, -1});
  expect_to_arrive_byte_by_byte(Request{
      Verb::TypeControl, 1ull << 40, "id", {"name", "type", 1, 2, 3, 4}, {5, {"\0\xFF", 2}, 6}, {7, "node", "list"}});
  expect_to_arrive_byte_by_byte(Notice{
      News::Left, 1, "text", {Error::CoNotInitialized, "why", "out", 2, true}, {log::Level::Error, "line", "rule"}});
}

TEST(Wire, BreaksForGoodAtWhatIsNoMessage) {
  std::string endless_list = encode(Greeting{});
  endless_list.replace(32, 8, 8, '\xFF');
  for (const std::string& bytes : {std::string("not a message"), encode(Notice{}), std::string(8, 0), endless_list}) {
    Frames frames;
    frames.add(bytes + encode(Greeting{}));
    EXPECT_FALSE(frames.take<Greeting>());
    EXPECT_TRUE(frames.is_broken());
    EXPECT_FALSE(frames.take<Greeting>());
  }
}

}  // namespace
}  // namespace clus::host
