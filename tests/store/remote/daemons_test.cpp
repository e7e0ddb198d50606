// What a program meets whose daemon fails.
#include "store/remote/daemons.hpp"

#include <future>

#include "../copy/line.hpp"
#include "../stores.hpp"

namespace clus::store::test {
namespace {

class FailingDaemon : public testing::Test {
 protected:
  Served serve(const Served::Filter& filter, const net::Limits& limits = remote::Service::limits()) {
    return {*site_.replica, state_in(site_.folder), *site_.origin.owners, filter, limits};
  }

  Fixture site_{"remote"};
};

TEST_F(FailingDaemon, is_waited_for_while_it_sends_heartbeats) {
  const Served slow = serve([](const net::Request&, net::Reply&) {
    std::this_thread::sleep_for(std::chrono::milliseconds(remote::kSilence_ms + 500));
    return true;
  });
  EXPECT_EQ(put(*slow.open().store, "a", "1"), 2);
}

TEST_F(FailingDaemon, is_left_when_it_is_silent_and_its_change_is_not_sent_again) {
  std::promise<void> end;
  const Served silent = serve(
      [ended = end.get_future().share()](const net::Request&, net::Reply&) {
        ended.wait();
        return false;
      },
      {});
  const auto store = silent.open_before(*site_.served).store;
  EXPECT_EQ(store->txn(put_of("a", "1")).error(), Error::OutcomeUnknown);
  EXPECT_EQ(revision(*store), 1);
  end.set_value();
}

TEST_F(FailingDaemon, is_followed_by_one_that_first_catches_up) {
  const Folder folder;
  Line line(*site_.origin.store);
  const auto behind = follow(line, state_in(folder));
  const Served next(*behind, state_in(folder), *site_.origin.owners);
  const auto store = site_.served->open_before(next).store;
  line.hold_watches();
  const Revision made = put(*store, "a", "1");
  site_.served->stop();
  const std::jthread later([&] {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    line.let_watches_go_on();
  });
  EXPECT_EQ(revision(*store), made);
}

TEST_F(FailingDaemon, lets_go_of_the_owners_of_its_connections) {
  const auto hold = site_.opened.owners->hold("a");
  EXPECT_TRUE(*site_.origin.owners->held("a"));
  site_.served->stop();
  EXPECT_FALSE(*site_.origin.owners->held("a"));
}

}  // namespace
}  // namespace clus::store::test
