#pragma once
// The file of a backup. Failures are thrown.
//
//   file    "clusnode backup\n", format, a record S, records P and D, a record E
//   record  kind (one byte), size of the key, size of the value, key, value, checksum
//
// Numbers have 4 bytes, the lowest first. A checksum is the CRC-32 of the checksum before it and the rest of its record, so
// no record can be missing or out of place. S has the site, the time and an allowlist as JSON, and E the revision
// as 8 bytes.
// The records P (put) and D (delete) give the state at that revision when they are applied in their order.
#include <fstream>
#include <functional>
#include <optional>
#include <string>

#include "node/host/whole_file.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

struct SavedAllowlist {
  std::string machine{};  // on which the backup was made
  std::string text{};     // empty: it had none, or an older version has made the backup
};

struct BackupSource {
  Roster site{};
  Millis time_ms = 0;  // when the backup began
  SavedAllowlist allowlist{};
};

class BackupWriter {
 public:
  // Refuses to replace a file that is no backup.
  BackupWriter(const Path& file, const BackupSource& source);

  void put(std::string_view key, std::string_view value);
  void erase(std::string_view key);
  void finish(store::Revision revision);  // only now the file appears

 private:
  void add(char kind, std::string_view key, std::string_view value);

  WholeFile file_;
  std::uint32_t checksum_ = 0;
};

class BackupReader {
 public:
  // Reads the whole file, and refuses one that is damaged or cut off.
  explicit BackupReader(Path file);

  const BackupSource& source() const { return source_; }
  store::Revision revision() const { return revision_; }

  // Reads it again. A key without a value is deleted.
  using Take = std::function<void(std::string key, std::optional<std::string> value)>;
  void replay(const Take& take);

 private:
  struct Record {
    char kind = 0;
    std::string key{}, value{};
  };

  void read_head();
  Record read_record();
  std::string read_bytes(std::size_t size);
  [[noreturn]] void refuse(const std::string& state) const;

  const Path file_;
  std::ifstream stream_;
  std::uint32_t checksum_ = 0;
  BackupSource source_;
  store::Revision revision_ = 0;
};

}  // namespace clus::node
