// Batches of changes: all of one happens, or nothing.
#include "../guard_page.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {

constexpr LONG kFailed = 5986;

class RegBatch : public RegistryTest {
 protected:
  RegBatch() : key_(created(root(), "A")) {}
  HKEY key() const { return key_.get(); }

  struct Line {
    CLUSTER_REG_COMMAND command;
    std::string name, data;
    DWORD type = REG_BINARY;
  };
  LONG run(const std::vector<Line>& lines) {
    Batch batch = batch_on(key());
    for (const Line& line : lines) EXPECT_EQ(test::add(batch, line.command, line.name, line.data, line.type), kOk) << line.name;
    failed_ = kUntold;
    return commit(std::move(batch), &failed_);
  }

  static constexpr INT kUntold = 4711;
  const Key key_;
  INT failed_ = kUntold;
};

TEST_F(RegBatch, does_what_was_added_in_that_order) {
  set(created(key(), "Old\\Deep").get(), "v", "1");
  set(key(), "gone", "1");
  SetLastError(kUntouched);
  EXPECT_EQ(run({{CLUSREG_SET_VALUE, "v", "own"}, {CLUSREG_DELETE_VALUE, "gone", ""}, {CLUSREG_CREATE_KEY, "B\\C", ""},
                 {CLUSREG_SET_VALUE, "v", "deep"}, {CLUSREG_SET_VALUE, "", "default"}, {CLUSREG_DELETE_KEY, "Old", ""},
                 {CLUSREG_CREATE_KEY, "", ""}, {CLUSREG_SET_VALUE, "w", "own again"}}),
            kOk);
  EXPECT_EQ(GetLastError(), kUntouched);
  EXPECT_EQ(failed_, kUntold) << "nothing failed";
  EXPECT_EQ(values_of(key()), (Names{"v", "w"}));
  EXPECT_EQ(get(opened(key(), "B\\C").get(), "v"), "deep");
  EXPECT_EQ(get(opened(key(), "B\\C").get(), ""), "default");
  EXPECT_EQ(open_error(key(), "Old"), kNoValue) << "with all below it";
  EXPECT_EQ(subkeys_of(key()), (Names{"B"}));
}

TEST_F(RegBatch, happens_at_its_end_and_not_before) {
  Batch batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kOk);
  EXPECT_EQ(get(key(), "v"), "error 2");
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(get(key(), "v"), "1");
}

TEST_F(RegBatch, that_is_not_committed_does_not_happen) {
  Batch batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kOk);
  INT failed = kUntold;
  EXPECT_EQ(ClusterRegCloseBatch(batch.release(), FALSE, &failed), kOk);
  EXPECT_EQ(failed, kUntold);
  EXPECT_EQ(get(key(), "v"), "error 2");
}

TEST_F(RegBatch, of_nothing_is_nothing) {
  EXPECT_EQ(run({}), kOk);
  EXPECT_EQ(ClusterRegCloseBatchEx(batch_on(key()).release(), 0, nullptr), kOk);
}

TEST_F(RegBatch, keeps_a_copy_of_what_was_added) {
  Batch batch = batch_on(key());
  Text name = wide("v");
  std::string data = "data";
  ASSERT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_SET_VALUE, name.c_str(), REG_BINARY, data.data(), 4), kOk);
  name[0] = 'x';
  data = "....";
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(get(key(), "v"), "data");
}

TEST_F(RegBatch, stores_type_and_data_of_any_size) {
  Batch batch = batch_on(key());
  const std::string largest(4 << 20, 'x');
  EXPECT_EQ(test::add(batch, CLUSREG_SET_VALUE, "large", largest, REG_SZ), kOk);
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_SET_VALUE, nullptr, REG_QWORD, nullptr, 0), kOk);
  EXPECT_EQ(test::add(batch, CLUSREG_SET_VALUE, "larger", largest + "x"), LONG{ERROR_NO_SYSTEM_RESOURCES});
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_SET_VALUE, nullptr, REG_BINARY, nullptr, 1), kNoParameter);
  EXPECT_EQ(commit(std::move(batch)), kOk);
  DWORD type = 0;
  EXPECT_EQ(get(key(), "large", &type), largest);
  EXPECT_EQ(type, DWORD{REG_SZ});
  EXPECT_EQ(get(key(), "", &type), "");
  EXPECT_EQ(type, DWORD{REG_QWORD});
}

TEST_F(RegBatch, reads_no_byte_behind_data_and_name) {
  GuardedBytes data(10, 'x'), name(2 * sizeof(WCHAR), 0);
  name.as<WCHAR>()[0] = 'v';
  Batch batch = batch_on(key());
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_SET_VALUE, name.as<WCHAR>(), REG_BINARY, data.get(), 10), kOk);
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(get(key(), "v"), std::string(10, 'x'));
}

TEST_F(RegBatch, data_of_commands_that_have_none_is_not_looked_at) {
  Batch batch = batch_on(key());
  const auto nowhere = reinterpret_cast<const void*>(std::uintptr_t{16});
  for (const auto command : {CLUSREG_CREATE_KEY, CLUSREG_CONDITION_KEY_EXISTS})
    EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), command, wide("B").c_str(), 9, nowhere, 100), kOk);
  EXPECT_EQ(commit(std::move(batch)), kOk);
}

// ---- what cannot be added -----------------------------------------------------------------------------------------

TEST_F(RegBatch, has_commands_that_exist) {
  Batch batch = batch_on(key());
  for (const int command : {0, 5, 6, 7, 8, 9, 10, 19, 20, -1, 0x7FFFFFFF})
    EXPECT_EQ(test::add(batch, static_cast<CLUSTER_REG_COMMAND>(command), "v"), LONG{ERROR_INVALID_FUNCTION}) << command;
  EXPECT_EQ(commit(std::move(batch)), kOk);
}

TEST_F(RegBatch, takes_no_value_after_a_deleted_key_until_a_key_is_created) {
  Batch batch = batch_on(key());
  EXPECT_EQ(test::add(batch, CLUSREG_DELETE_KEY, "B"), kOk);
  EXPECT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kNoParameter);
  EXPECT_EQ(test::add(batch, CLUSREG_DELETE_VALUE, "v"), kNoParameter);
  EXPECT_EQ(test::add(batch, CLUSREG_DELETE_KEY, "C"), kOk);
  EXPECT_EQ(test::add(batch, CLUSREG_CREATE_KEY, "B"), kOk);
  EXPECT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "2"), kOk);
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(get(opened(key(), "B").get(), "v"), "2") << "what was refused is not part of it";
}

TEST_F(RegBatch, takes_no_name_that_is_none) {
  Batch batch = batch_on(key());
  const WCHAR unpaired[] = {'v', 0xD800, 0};
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_SET_VALUE, unpaired, REG_BINARY, nullptr, 0), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_CREATE_KEY, unterminated.as<WCHAR>(), 0, nullptr, 0), LONG{ERROR_INVALID_NAME});
}

TEST_F(RegBatch, takes_so_many_commands_and_no_more) {
  Batch batch = batch_on(key());
  for (int i = 0; i < 16'000; ++i) ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v" + std::to_string(i % 100), "1"), kOk);
  EXPECT_EQ(test::add(batch, CLUSREG_SET_VALUE, "w", "1"), LONG{ERROR_NO_SYSTEM_RESOURCES});
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(values_of(key()).size(), 100U);
  Batch large = batch_on(key());
  const std::string data((3 << 20) - 1, 'x');
  EXPECT_EQ(test::add(large, CLUSREG_SET_VALUE, "a", data), kOk);
  EXPECT_EQ(test::add(large, CLUSREG_SET_VALUE, "b", data), kOk);
  EXPECT_EQ(test::add(large, CLUSREG_DELETE_VALUE, "c"), LONG{ERROR_NO_SYSTEM_RESOURCES});
  EXPECT_EQ(commit(std::move(large)), kOk);
}

// ---- what cannot be done ------------------------------------------------------------------------------------------

TEST_F(RegBatch, that_fails_names_the_command_and_has_changed_nothing) {
  set(key(), "v", "old");
  EXPECT_EQ(run({{CLUSREG_SET_VALUE, "v", "1"}, {CLUSREG_CREATE_KEY, "B", ""}, {CLUSREG_CREATE_KEY, "\\C", ""}}), LONG{ERROR_BAD_PATHNAME});
  EXPECT_EQ(failed_, 2);
  EXPECT_EQ(run({{CLUSREG_SET_VALUE, "v", "1"}, {CLUSREG_DELETE_KEY, "B\x01", ""}}), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(failed_, 1);
  EXPECT_EQ(run({{CLUSREG_CREATE_KEY, std::string(256, 'n'), ""}}), kNoParameter);
  EXPECT_EQ(failed_, 0);
  EXPECT_EQ(run({{CLUSREG_SET_VALUE, "v", "1"}, {CLUSREG_SET_VALUE, std::string(16'384, 'n'), ""}}), kNoParameter);
  EXPECT_EQ(failed_, 1);
  EXPECT_EQ(run({{CLUSREG_DELETE_KEY, "B", ""}, {CLUSREG_CONDITION_EXISTS, "v", ""}}), kNoParameter) << "of which key?";
  EXPECT_EQ(failed_, 1);
  EXPECT_EQ(get(key(), "v"), "old");
  EXPECT_EQ(subkeys_of(key()), Names{});
  Batch on_root = batch_on(root());
  ASSERT_EQ(test::add(on_root, CLUSREG_DELETE_KEY, "Groups"), kOk);
  INT failed = kUntold;
  EXPECT_EQ(commit(std::move(on_root), &failed), LONG{ERROR_ACCESS_DENIED});
  EXPECT_EQ(failed, 0);
}

TEST_F(RegBatch, that_fails_before_its_first_command_says_so) {
  for (const bool destroyed : {false, true}) {
    Batch batch = batch_on(key());
    ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kOk);
    ASSERT_EQ(destroyed ? static_cast<LONG>(destroy(cluster_)) : delete_key(root(), "A"), kOk);
    INT failed = kUntold;
    EXPECT_EQ(commit(std::move(batch), &failed), destroyed ? LONG{RPC_S_SERVER_UNAVAILABLE} : LONG{ERROR_KEY_DELETED});
    EXPECT_EQ(failed, -1);
    if (!destroyed) const_cast<Key&>(key_) = created(root(), "A");
  }
}

TEST_F(RegBatch, that_is_none_has_no_command_to_blame) {
  const auto blamed = [](const auto& close) {
    INT failed = kUntold;
    EXPECT_NE(close(&failed), kOk);
    return failed;
  };
  HREGBATCH closed = batch_on(key()).release();
  ASSERT_EQ(ClusterRegCloseBatch(closed, FALSE, nullptr), kOk);
  const Batch open = batch_on(key());
  for (const HREGBATCH none : {HREGBATCH{}, closed}) {
    EXPECT_EQ(blamed([&](INT* failed) { return ClusterRegCloseBatch(none, TRUE, failed); }), -1);
    EXPECT_EQ(blamed([&](INT* failed) { return ClusterRegCloseBatch(none, FALSE, failed); }), -1);
    EXPECT_EQ(blamed([&](INT* failed) { return ClusterRegCloseBatchEx(none, 0, failed); }), -1);
  }
  EXPECT_EQ(blamed([&](INT* failed) { return ClusterRegCloseBatchEx(open.get(), 2, failed); }), -1);
}

TEST_F(RegBatch, that_fails_needs_no_place_for_the_number) {
  Batch batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_CONDITION_EXISTS, "v"), kOk);
  EXPECT_EQ(commit(std::move(batch), nullptr), kFailed);
}

TEST_F(RegBatch, may_delete_what_is_not_there) {
  EXPECT_EQ(run({{CLUSREG_DELETE_VALUE, "v", ""}, {CLUSREG_DELETE_KEY, "B", ""}}), kOk);
}

TEST_F(RegBatch, makes_a_key_anew_that_it_has_deleted) {
  const Key below = created(key(), "B");
  set(below.get(), "old", "1");
  EXPECT_EQ(run({{CLUSREG_DELETE_KEY, "B", ""}, {CLUSREG_CREATE_KEY, "B", ""}, {CLUSREG_SET_VALUE, "new", "2"}}), kOk);
  EXPECT_EQ(values_of(below.get()), (Names{"new"})) << "its handles have not seen it missing";
}

// ---- conditions ---------------------------------------------------------------------------------------------------

TEST_F(RegBatch, happens_only_when_its_conditions_hold) {
  const std::string five("\5\0\0\0", 4), six("\6\0\0\0", 4), big("\0\1\0\0", 4);
  set(key(), "n", five, REG_DWORD);
  set(created(key(), "B").get(), "w", "x");
  struct Row { CLUSTER_REG_COMMAND command; const char* name; std::string data; DWORD type; bool holds; } const kRows[] = {
      {CLUSREG_CONDITION_EXISTS, "n", "", 0, true},
      {CLUSREG_CONDITION_EXISTS, "B\\w", "", 0, true},
      {CLUSREG_CONDITION_EXISTS, "C\\w", "", 0, false},
      {CLUSREG_CONDITION_NOT_EXISTS, "n", "", 0, false},
      {CLUSREG_CONDITION_NOT_EXISTS, "B\\n", "", 0, true},
      {CLUSREG_CONDITION_IS_EQUAL, "N", five, REG_DWORD, true},
      {CLUSREG_CONDITION_IS_EQUAL, "n", five, REG_BINARY, false},
      {CLUSREG_CONDITION_IS_NOT_EQUAL, "n", six, REG_DWORD, true},
      {CLUSREG_CONDITION_IS_GREATER_THAN, "n", six, REG_DWORD, false},
      {CLUSREG_CONDITION_IS_LESS_THAN, "n", big, REG_DWORD, true},
      {CLUSREG_CONDITION_IS_EQUAL, "B\\w", "x", REG_BINARY, true},
      {CLUSREG_CONDITION_KEY_EXISTS, "B", "", 0, true},
      {CLUSREG_CONDITION_KEY_EXISTS, "C", "", 0, false},
      {CLUSREG_CONDITION_KEY_NOT_EXISTS, "C", "", 0, true},
      {CLUSREG_CONDITION_KEY_NOT_EXISTS, "B", "", 0, false},
  };
  for (const Row& row : kRows) {
    unset(key(), "done");
    EXPECT_EQ(run({{CLUSREG_SET_VALUE, "done", "1"}, {row.command, row.name, row.data, row.type}}), row.holds ? kOk : kFailed)
        << row.command << " " << row.name;
    EXPECT_EQ(failed_, row.holds ? kUntold : 1);
    EXPECT_EQ(get(key(), "done"), row.holds ? "1" : "error 2");
  }
  Batch batch = batch_on(key());
  EXPECT_EQ(ClusterRegBatchAddCommand(batch.get(), CLUSREG_CONDITION_IS_EQUAL, wide("n").c_str(), REG_DWORD, nullptr, 4), kNoParameter);
}

// ---- handles ------------------------------------------------------------------------------------------------------

TEST_F(RegBatch, is_gone_after_its_close_whatever_came_of_it) {
  const auto gone = [](HREGBATCH batch) {
    EXPECT_EQ(ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, nullptr, 0, nullptr, 0), kInvalid);
    EXPECT_EQ(ClusterRegCloseBatch(batch, TRUE, nullptr), kInvalid);
    EXPECT_EQ(ClusterRegCloseBatchEx(batch, 0, nullptr), kInvalid);
  };
  HREGBATCH batch = batch_on(key()).release();
  EXPECT_EQ(ClusterRegCloseBatch(batch, TRUE, nullptr), kOk);
  gone(batch);
  batch = batch_on(key()).release();
  EXPECT_EQ(ClusterRegCloseBatch(batch, FALSE, nullptr), kOk);
  gone(batch);
  batch = batch_on(key()).release();
  EXPECT_EQ(ClusterRegBatchAddCommand(batch, CLUSREG_CONDITION_EXISTS, wide("none").c_str(), 0, nullptr, 0), kOk);
  EXPECT_EQ(ClusterRegCloseBatch(batch, TRUE, nullptr), kFailed);
  gone(batch);
}

TEST_F(RegBatch, is_committed_by_the_ex_form_with_any_known_flag) {
  Batch batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kOk);
  INT failed = kUntold;
  for (const DWORD flags : {2U, 4U, 0xFFFFFFFFU}) EXPECT_EQ(ClusterRegCloseBatchEx(batch.get(), flags, nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCloseBatchEx(batch.release(), CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES, &failed), kOk) << "it was still open";
  EXPECT_EQ(failed, kUntold);
  EXPECT_EQ(get(key(), "v"), "1");
  batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_CONDITION_NOT_EXISTS, "v"), kOk);
  EXPECT_EQ(ClusterRegCloseBatchEx(batch.release(), 0, &failed), kFailed);
  EXPECT_EQ(failed, 0);
}

TEST_F(RegBatch, needs_a_key_and_a_place_for_its_handle) {
  HREGBATCH batch = nullptr;
  EXPECT_EQ(ClusterRegCreateBatch(nullptr, &batch), kNoParameter);
  EXPECT_EQ(ClusterRegCreateBatch(key(), nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCreateBatch(reinterpret_cast<HKEY>(cluster_.get()), &batch), kInvalid);
  EXPECT_EQ(batch, nullptr);
  EXPECT_EQ(ClusterRegBatchAddCommand(nullptr, CLUSREG_SET_VALUE, nullptr, 0, nullptr, 0), kInvalid);
  EXPECT_EQ(ClusterRegBatchAddCommand(reinterpret_cast<HREGBATCH>(key()), CLUSREG_SET_VALUE, nullptr, 0, nullptr, 0), kInvalid);
  EXPECT_EQ(ClusterRegBatchAddCommand(nullptr, CLUSREG_COMMAND_NONE, nullptr, 0, nullptr, 0), kInvalid) << "the handle comes first";
  EXPECT_EQ(ClusterRegCloseBatch(nullptr, TRUE, nullptr), kInvalid);
  EXPECT_EQ(ClusterRegCloseBatchEx(nullptr, 0, nullptr), kInvalid);
}

TEST_F(RegBatch, outlives_the_handle_of_its_key) {
  Batch batch = batch_on(key());
  ASSERT_EQ(test::add(batch, CLUSREG_SET_VALUE, "v", "1"), kOk);
  const_cast<Key&>(key_).reset();
  EXPECT_EQ(commit(std::move(batch)), kOk);
  EXPECT_EQ(get(opened(root(), "A").get(), "v"), "1");
}

TEST_F(RegBatch, is_seen_whole_or_not_at_all) {
  const Cluster other = open("C1");
  const Key other_root(GetClusterKey(other.get(), KEY_ALL_ACCESS));
  const Key there = opened(other_root.get(), "A");
  std::atomic<bool> over{false}, torn{false};
  std::thread reader([&] {
    while (!over) {
      HREGREADBATCH reads = nullptr;
      HREGREADBATCHREPLY reply = nullptr;
      CLUSTER_READ_BATCH_COMMAND first = {}, second = {};
      if (ClusterRegCreateReadBatch(there.get(), &reads) != kOk) torn = true;
      ClusterRegReadBatchAddCommand(reads, nullptr, wide("a").c_str());
      ClusterRegReadBatchAddCommand(reads, wide("B").c_str(), wide("b").c_str());
      if (ClusterRegCloseReadBatch(reads, &reply) != kOk) torn = true;
      ClusterRegReadBatchReplyNextCommand(reply, &first);
      ClusterRegReadBatchReplyNextCommand(reply, &second);
      if (first.cbData != second.cbData || std::string(reinterpret_cast<const char*>(first.lpData), first.cbData) !=
                                               std::string(reinterpret_cast<const char*>(second.lpData), second.cbData))
        torn = true;
      ClusterRegCloseReadBatchReply(reply);
    }
  });
  for (int i = 0; i < 100; ++i)
    EXPECT_EQ(run({{CLUSREG_SET_VALUE, "a", std::to_string(i)}, {CLUSREG_CREATE_KEY, "B", ""}, {CLUSREG_SET_VALUE, "b", std::to_string(i)}}), kOk);
  over = true;
  reader.join();
  EXPECT_FALSE(torn);
}

}  // namespace
}  // namespace clus::test
