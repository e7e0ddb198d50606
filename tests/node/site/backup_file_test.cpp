#include "node/site/backup_file.hpp"

#include <gtest/gtest.h>

#include "node/refusal.hpp"
#include "scratch_folder.hpp"

namespace clus::node {
namespace {

using namespace std::string_literals;

class BackupFiles : public testing::Test {
 protected:
  std::string write_sample() {
    BackupWriter writer(file_, {{.id = "site"}, 77});
    writer.put("a\0"s, "\xFF\0"s);
    writer.put("b", "");
    writer.erase("c");
    writer.finish(5'000'000'000);
    return *read_file(file_);
  }

  std::string refusal_of(const std::string& bytes) {
    std::ofstream(file_, std::ios::binary) << bytes;
    try {
      const BackupReader reader(file_);
    } catch (const Refusal& refusal) {
      return refusal.what();
    }
    return {};
  }

  void expect_sample() {
    BackupReader reader(file_);
    std::string seen;
    reader.replay([&](const std::string& key, const auto& value) { seen += key + '=' + value.value_or("gone") + ' '; });
    EXPECT_EQ(seen, "a\0=\xFF\0 b= c=gone "s);
    EXPECT_EQ(reader.source().site.id, "site");
    EXPECT_EQ(reader.source().time_ms, 77);
    EXPECT_EQ(reader.revision(), 5'000'000'000);
  }

  const ScratchFolder folder_;
  const Path file_ = folder_.path() / "backup";
};

TEST_F(BackupFiles, give_back_what_was_written_and_are_for_their_owner_alone) {
  write_sample();
  expect_sample();
  EXPECT_EQ(status(file_).permissions(), std::filesystem::perms(0600));
}

TEST_F(BackupFiles, keep_an_allowlist_if_there_is_one) {
  write_sample();
  EXPECT_EQ(BackupReader(file_).source().allowlist.text, "");
  BackupWriter(file_, {{.id = "site"}, 77, {"n1", "// root's\n{\"format\": 1}"}}).finish(1);
  const SavedAllowlist saved = BackupReader(file_).source().allowlist;
  EXPECT_EQ(saved.machine + ": " + saved.text, "n1: // root's\n{\"format\": 1}");
}

TEST_F(BackupFiles, of_format_1_stay_readable) {
  EXPECT_EQ(
      refusal_of(
          "clusnode backup\012\001\0\0\0"
          "S\0\0\0\0C\0\0\0{\"site\":{\"id\":\"site\",\"machines\":[],\"wanted_voters\":3},\"time_ms\":77}\240U\011q"
          "P\002\0\0\0\002\0\0\0a\0\377\0\006\233\370Y"
          "P\001\0\0\0\0\0\0\0b+\347|\226"
          "D\001\0\0\0\0\0\0\0c\372\267~\304"
          "E\0\0\0\0\010\0\0\0\0\362\005*\001\0\0\0\065\324;&"s),
      "");
  expect_sample();
}

TEST_F(BackupFiles, are_refused_wherever_they_are_cut) {
  const std::string whole = write_sample();
  for (std::size_t size = 0; size < whole.size(); ++size)
    EXPECT_NE(refusal_of(whole.substr(0, size)).find("is cut off"), std::string::npos) << size;
}

TEST_F(BackupFiles, are_refused_whichever_byte_is_wrong) {
  const std::string whole = write_sample();
  for (std::size_t at = 0; at < whole.size(); ++at) {
    std::string bytes = whole;
    bytes[at] ^= 0x10;
    EXPECT_NE(refusal_of(bytes), "") << at;
  }
  EXPECT_NE(refusal_of(whole + '\n'), "");
}

TEST_F(BackupFiles, are_refused_without_one_of_their_records) {
  constexpr std::size_t kRecordSize = 14;
  std::string bytes = write_sample();
  bytes.erase(bytes.find("D\1\0\0\0"s), kRecordSize);
  EXPECT_NE(refusal_of(bytes).find("is damaged"), std::string::npos);
}

TEST_F(BackupFiles, of_a_later_format_are_refused_by_its_number) {
  EXPECT_NE(refusal_of("clusnode backup\n\2\0\0\0"s).find("has the format 2"), std::string::npos);
}

TEST_F(BackupFiles, that_are_not_finished_leave_the_earlier_one_and_nothing_else) {
  write_sample();
  BackupWriter(file_, {}).put("large", std::string(1 << 20, 'x'));
  expect_sample();
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder_.path()), {}), 1);
}

TEST_F(BackupFiles, replace_no_file_of_another_kind) {
  EXPECT_NE(refusal_of("a key").find("is not a backup"), std::string::npos);
  EXPECT_THROW(write_sample(), Refusal);
  EXPECT_EQ(read_file(file_), "a key");
  EXPECT_THROW(BackupWriter(folder_.path(), {}), Refusal);
  EXPECT_THROW(BackupReader{folder_.path()}, Refusal);
}

}  // namespace
}  // namespace clus::node
