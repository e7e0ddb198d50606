// Batches of reads: many values of one moment.
#include "../guard_page.hpp"
#include "../registry_fixture.hpp"

namespace clus::test {
namespace {


using Reply = Closing<HREGREADBATCHREPLY>;

class ReadBatch : public RegistryTest {
 protected:
  ReadBatch() : key_(created(root(), "A")) {
    set(key_.get(), "v", "1");
    set(key_.get(), "large", std::string(5'000, 'x'), REG_SZ);
    set(key_.get(), "empty", "");
    set(created(key_.get(), "B").get(), "", "default");
  }
  HKEY key() const { return key_.get(); }

  HREGREADBATCH batch() {
    HREGREADBATCH batch = nullptr;
    EXPECT_EQ(ClusterRegCreateReadBatch(key(), &batch), kOk);
    return batch;
  }
  static LONG ask(HREGREADBATCH batch, const char* subkey, const char* value) {
    const Text subkey_text = wide(subkey ? subkey : ""), value_text = wide(value ? value : "");
    return ClusterRegReadBatchAddCommand(batch, subkey ? subkey_text.c_str() : nullptr, value ? value_text.c_str() : nullptr);
  }
  static Reply close(HREGREADBATCH batch) {
    HREGREADBATCHREPLY reply = nullptr;
    SetLastError(kUntouched);
    EXPECT_EQ(ClusterRegCloseReadBatch(batch, &reply), kOk);
    EXPECT_EQ(GetLastError(), kUntouched);
    return Reply(reply);
  }
  // "READ_VALUE 3 B\v=data", "READ_ERROR 2 B\v"
  static std::string next(const Reply& reply) {
    CLUSTER_READ_BATCH_COMMAND line = {};
    const LONG error = ClusterRegReadBatchReplyNextCommand(reply.get(), &line);
    if (error != kOk) return "error " + std::to_string(error);
    const std::string where = std::to_string(line.dwOptions) + " " + narrow(line.wzSubkeyName) + "\\" + narrow(line.wzValueName);
    if (line.Command == CLUSREG_READ_VALUE)
      return "value " + where + "=" + std::string(reinterpret_cast<const char*>(line.lpData), line.cbData);
    EXPECT_EQ(line.Command, CLUSREG_READ_ERROR);
    EXPECT_EQ(line.lpData, nullptr);
    EXPECT_EQ(line.cbData, 0U);
    return "none " + where;
  }

  const Key key_;
};

TEST_F(ReadBatch, is_answered_line_by_line_in_the_order_of_its_commands) {
  HREGREADBATCH reads = batch();
  EXPECT_EQ(ask(reads, nullptr, "V"), kOk);
  EXPECT_EQ(ask(reads, "", "none"), kOk);
  EXPECT_EQ(ask(reads, "b", nullptr), kOk);
  EXPECT_EQ(ask(reads, "B", ""), kOk);
  EXPECT_EQ(ask(reads, nullptr, nullptr), kOk);
  EXPECT_EQ(ask(reads, "C\\D", "v"), kOk);
  EXPECT_EQ(ask(reads, "\\B", "v"), kOk);
  EXPECT_EQ(ask(reads, nullptr, "large"), kOk);
  EXPECT_EQ(ask(reads, nullptr, "empty"), kOk);
  const Reply reply = close(reads);
  EXPECT_EQ(next(reply), "value 3 \\V=1");
  EXPECT_EQ(next(reply), "none 2 \\none");
  EXPECT_EQ(next(reply), "value 3 b\\=default");
  EXPECT_EQ(next(reply), "value 3 B\\=default");
  EXPECT_EQ(next(reply), "none 2 \\");
  EXPECT_EQ(next(reply), "none 2 C\\D\\v");
  EXPECT_EQ(next(reply), "none 161 \\B\\v");
  EXPECT_EQ(next(reply), "value 1 \\large=" + std::string(5'000, 'x'));
  EXPECT_EQ(next(reply), "value 3 \\empty=");
  EXPECT_EQ(next(reply), "error 259");
  EXPECT_EQ(next(reply), "error 259");
}

TEST_F(ReadBatch, reads_at_its_close_and_keeps_what_it_has_read) {
  HREGREADBATCH reads = batch();
  ask(reads, nullptr, "v");
  ask(reads, nullptr, "v");
  set(key(), "v", "before the close");
  const Reply reply = close(reads);
  set(key(), "v", "after it");
  EXPECT_EQ(next(reply), "value 3 \\v=before the close");
  ASSERT_EQ(delete_key(key(), "B"), kOk);
  ASSERT_EQ(delete_key(root(), "A"), kOk);
  EXPECT_EQ(next(reply), "value 3 \\v=before the close");
}

TEST_F(ReadBatch, gives_pointers_that_live_until_the_reply_is_closed) {
  HREGREADBATCH reads = batch();
  ask(reads, "B", "");
  ask(reads, nullptr, "v");
  const Reply reply = close(reads);
  CLUSTER_READ_BATCH_COMMAND first = {}, second = {};
  ASSERT_EQ(ClusterRegReadBatchReplyNextCommand(reply.get(), &first), kOk);
  ASSERT_EQ(ClusterRegReadBatchReplyNextCommand(reply.get(), &second), kOk);
  EXPECT_EQ(std::string(reinterpret_cast<const char*>(first.lpData), first.cbData), "default");
  EXPECT_EQ(narrow(first.wzSubkeyName), "B");
  EXPECT_EQ(narrow(second.wzValueName), "v");
}

TEST_F(ReadBatch, of_nothing_has_an_empty_reply) { EXPECT_EQ(next(close(batch())), "error 259"); }

TEST_F(ReadBatch, takes_so_many_commands_and_no_more) {
  HREGREADBATCH reads = batch();
  for (int i = 0; i < 8'000; ++i) ASSERT_EQ(ask(reads, nullptr, "v"), kOk);
  EXPECT_EQ(ask(reads, nullptr, "v"), LONG{ERROR_NO_SYSTEM_RESOURCES});
  const Reply reply = close(reads);
  for (int i = 0; i < 8'000; ++i) ASSERT_EQ(next(reply), "value 3 \\v=1");
  EXPECT_EQ(next(reply), "error 259");
}

TEST_F(ReadBatch, takes_no_name_that_is_none) {
  HREGREADBATCH reads = batch();
  const WCHAR unpaired[] = {'v', 0xD800, 0};
  GuardedBytes unterminated(32'768 * sizeof(WCHAR), 'a');
  EXPECT_EQ(ClusterRegReadBatchAddCommand(reads, unpaired, nullptr), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegReadBatchAddCommand(reads, nullptr, unpaired), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(ClusterRegReadBatchAddCommand(reads, nullptr, unterminated.as<WCHAR>()), LONG{ERROR_INVALID_NAME});
  EXPECT_EQ(next(close(reads)), "error 259");
}

TEST_F(ReadBatch, of_a_key_that_is_no_more_fails_whole_and_is_closed) {
  for (const bool destroyed : {false, true}) {
    HREGREADBATCH reads = batch();
    ask(reads, nullptr, "v");
    if (destroyed) {
      ASSERT_EQ(destroy(cluster_), DWORD{ERROR_SUCCESS});
    } else {
      ASSERT_EQ(delete_key(key(), "B"), kOk);
      ASSERT_EQ(delete_key(root(), "A"), kOk);
    }
    HREGREADBATCHREPLY reply = nullptr;
    EXPECT_EQ(ClusterRegCloseReadBatch(reads, &reply), destroyed ? LONG{RPC_S_SERVER_UNAVAILABLE} : LONG{ERROR_KEY_DELETED});
    EXPECT_EQ(reply, nullptr);
    EXPECT_EQ(ClusterRegCloseReadBatch(reads, &reply), kInvalid);
    if (!destroyed) const_cast<Key&>(key_) = created(root(), "A");
  }
}

TEST_F(ReadBatch, is_closed_by_the_ex_form_with_any_known_flag) {
  for (const DWORD flags : {DWORD{0}, DWORD{CLUSREG_DATABASE_ISOLATE_READ}}) {
    HREGREADBATCH reads = batch();
    ask(reads, nullptr, "v");
    HREGREADBATCHREPLY reply = nullptr;
    EXPECT_EQ(ClusterRegCloseReadBatchEx(reads, 1, &reply), kNoParameter);
    EXPECT_EQ(ClusterRegCloseReadBatchEx(reads, flags, &reply), kOk) << "it was still open";
    EXPECT_EQ(next(Reply(reply)), "value 3 \\v=1");
    EXPECT_EQ(ClusterRegCloseReadBatchEx(reads, flags, &reply), kInvalid);
  }
}

TEST_F(ReadBatch, has_handles_of_its_own) {
  HREGREADBATCH reads = nullptr;
  HREGREADBATCHREPLY reply = nullptr;
  CLUSTER_READ_BATCH_COMMAND line = {};
  EXPECT_EQ(ClusterRegCreateReadBatch(nullptr, &reads), kInvalid);
  EXPECT_EQ(ClusterRegCreateReadBatch(key(), nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCreateReadBatch(reinterpret_cast<HKEY>(cluster_.get()), &reads), kInvalid);
  EXPECT_EQ(ClusterRegReadBatchAddCommand(nullptr, nullptr, nullptr), kInvalid);
  EXPECT_EQ(ClusterRegReadBatchAddCommand(reinterpret_cast<HREGREADBATCH>(key()), nullptr, nullptr), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatch(nullptr, &reply), kInvalid);
  EXPECT_EQ(ClusterRegReadBatchReplyNextCommand(nullptr, &line), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatchReply(nullptr), kInvalid);

  reads = batch();
  EXPECT_EQ(ClusterRegReadBatchReplyNextCommand(reinterpret_cast<HREGREADBATCHREPLY>(reads), &line), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatchReply(reinterpret_cast<HREGREADBATCHREPLY>(reads)), kInvalid);
  EXPECT_EQ(ClusterRegCloseBatch(reinterpret_cast<HREGBATCH>(reads), TRUE, nullptr), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatch(reads, nullptr), kNoParameter) << "and is still open";
  EXPECT_EQ(ClusterRegCloseReadBatch(reads, &reply), kOk);
  EXPECT_EQ(ClusterRegReadBatchAddCommand(reads, nullptr, nullptr), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatch(reads, &reply), kInvalid);
  EXPECT_EQ(ClusterRegReadBatchReplyNextCommand(reply, nullptr), kNoParameter);
  EXPECT_EQ(ClusterRegCloseReadBatchReply(reply), kOk);
  EXPECT_EQ(ClusterRegReadBatchReplyNextCommand(reply, &line), kInvalid);
  EXPECT_EQ(ClusterRegCloseReadBatchReply(reply), kInvalid);
}

TEST_F(ReadBatch, outlives_the_handle_of_its_key) {
  HREGREADBATCH reads = batch();
  ask(reads, nullptr, "v");
  const_cast<Key&>(key_).reset();
  EXPECT_EQ(next(close(reads)), "value 3 \\v=1");
}

}  // namespace
}  // namespace clus::test
