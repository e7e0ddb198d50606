#pragma once
// Reads and writes the backup file format. Failures are thrown.
//
//   file    "clusnode backup\n", format, a record S, records P and D, a record E
//   record  kind (one byte), size of the key, size of the value, key, value, checksum
//
// Numbers are 32-bit little-endian. A checksum is the CRC-32 of the previous checksum and the rest of its record, so a
// missing or misplaced record is detected. Record S has the site, the time and an allowlist as JSON. Record E has the
// revision in 8 bytes. Applying the records P (put) and D (delete) in order gives the state at that revision.
#include <fstream>
#include <functional>
#include <optional>
#include <string>

#include "node/host/whole_file.hpp"
#include "node/site/roster.hpp"

namespace clus::node {

struct SavedAllowlist {
  std::string machine{};  // the machine on which the backup was made
  std::string text{};     // the allowlist's contents; empty if the backup has no allowlist
};

struct BackupSource {
  Roster site{};
  Millis time_ms = 0;  // when the backup began
  SavedAllowlist allowlist{};
};

class BackupWriter {
 public:
  // Begins a backup. Throws if `file` exists and is not a backup.
  BackupWriter(const Path& file, const BackupSource& source);

  void put(std::string_view key, std::string_view value);
  void erase(std::string_view key);
  void finish(store::Revision revision);  // completes the backup; the file appears under its name only now

 private:
  void add(char kind, std::string_view key, std::string_view value);

  WholeFile file_;
  std::uint32_t checksum_ = 0;
};

class BackupReader {
 public:
  // Verifies the whole backup file, and throws if it is damaged or truncated.
  explicit BackupReader(Path file);

  const BackupSource& source() const { return source_; }
  store::Revision revision() const { return revision_; }

  // Receives each record of the backup in order from replay(). A missing value means that the key is deleted.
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
