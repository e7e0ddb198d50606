#include "node/site/backup_file.hpp"

#include <cerrno>
#include <cstring>

#include "base/crc32.hpp"
#include "node/refusal.hpp"

namespace clus::node {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(SavedAllowlist, machine, text)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BackupSource, site, time_ms)

namespace {

constexpr std::string_view kBackupMagic = "clusnode backup\n";
constexpr std::uint32_t kBackupFormat = 1;
constexpr char kSourceRecord = 'S', kPutRecord = 'P', kDeleteRecord = 'D', kEndRecord = 'E';
constexpr std::size_t kNumberSize = 4, kRevisionSize = 8;

std::string number_bytes(std::uint64_t number, std::size_t size = kNumberSize) {
  std::string bytes;
  for (; bytes.size() < size; number >>= 8) bytes += static_cast<char>(number & 0xFF);
  return bytes;
}

std::uint64_t number_in(std::string_view bytes) {
  std::uint64_t number = 0;
  for (auto each = bytes.rbegin(); each != bytes.rend(); ++each)
    number = number << 8 | static_cast<unsigned char>(*each);
  return number;
}

bool begins_as_backup(std::istream& stream) {
  std::string head(kBackupMagic.size(), '\0');
  stream.read(head.data(), static_cast<std::streamsize>(head.size()));
  return kBackupMagic.starts_with(head.substr(0, static_cast<std::size_t>(stream.gcount())));
}

const Path& replaceable(const Path& file) {
  std::error_code shown_by_writing;
  const auto there = symlink_status(file, shown_by_writing);
  if (!exists(there)) return file;
  if (is_regular_file(there)) {
    if (std::ifstream stream(file, std::ios::binary); stream && begins_as_backup(stream)) return file;
  }
  throw Refusal(file.string() + " already exists and is not a backup. Name a new file, or an earlier backup.");
}

}  // namespace

BackupWriter::BackupWriter(const Path& file, const BackupSource& source) : file_(replaceable(file)) {
  file_.append(kBackupMagic);
  file_.append(number_bytes(kBackupFormat));
  nlohmann::json head = source;
  if (!source.allowlist.text.empty()) head["allowlist"] = source.allowlist;
  add(kSourceRecord, {}, head.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace));
}

void BackupWriter::put(std::string_view key, std::string_view value) { add(kPutRecord, key, value); }
void BackupWriter::erase(std::string_view key) { add(kDeleteRecord, key, {}); }

void BackupWriter::finish(store::Revision revision) {
  add(kEndRecord, {}, number_bytes(static_cast<std::uint64_t>(revision), kRevisionSize));
  file_.publish();
}

void BackupWriter::add(char kind, std::string_view key, std::string_view value) {
  std::string bytes = number_bytes(checksum_) + kind + number_bytes(key.size()) + number_bytes(value.size());
  bytes.append(key).append(value);
  checksum_ = crc_32(bytes);
  file_.append(std::string_view(bytes).substr(kNumberSize));
  file_.append(number_bytes(checksum_));
}

BackupReader::BackupReader(Path file) : file_(std::move(file)) {
  std::error_code shown_by_opening;
  if (const auto there = status(file_, shown_by_opening); exists(there) && !is_regular_file(there))
    throw Refusal(file_.string() + " is not a regular file. Specify a file that \"clusnode backup\" created.");
  stream_.open(file_, std::ios::binary);
  if (!stream_) {
    const std::string why = std::strerror(errno);
    throw Refusal(file_.string() + " cannot be read: " + why + ".");
  }
  replay([](const std::string&, const std::optional<std::string>&) {});
}

void BackupReader::replay(const Take& take) {
  read_head();
  Record record = read_record();
  for (; record.kind == kPutRecord || record.kind == kDeleteRecord; record = read_record())
    take(std::move(record.key), record.kind == kPutRecord ? std::optional(std::move(record.value)) : std::nullopt);
  if (record.kind != kEndRecord || stream_.peek() != std::ifstream::traits_type::eof()) refuse("damaged");
  revision_ = static_cast<store::Revision>(number_in(record.value));
}

void BackupReader::read_head() {
  stream_.clear();
  stream_.seekg(0);
  checksum_ = 0;
  if (!begins_as_backup(stream_))
    throw Refusal(file_.string() + " is not a backup. Specify a file that \"clusnode backup\" created.");
  if (const auto format = number_in(read_bytes(kNumberSize)); format != kBackupFormat)
    throw Refusal(file_.string() + " has the format " + std::to_string(format) + ", and this clusnode reads " +
                  std::to_string(kBackupFormat) + ". Use the version that created it, or a newer one.");
  const Record record = read_record();
  if (record.kind != kSourceRecord) refuse("damaged");
  try {
    const auto head = nlohmann::json::parse(record.value);
    source_ = head.get<BackupSource>();
    source_.allowlist = head.value("allowlist", SavedAllowlist());
  } catch (const nlohmann::json::exception&) {
    refuse("damaged");
  }
}

BackupReader::Record BackupReader::read_record() {
  const std::string head = read_bytes(1 + 2 * kNumberSize);
  const std::size_t key_size = number_in(head.substr(1, kNumberSize)), size = number_in(head.substr(1 + kNumberSize));
  if (key_size > store::kMaxTxnBytes || size > store::kMaxTxnBytes) refuse("damaged");
  Record record{head.front(), read_bytes(key_size), read_bytes(size)};
  checksum_ = crc_32(number_bytes(checksum_) + head + record.key + record.value);
  if (number_in(read_bytes(kNumberSize)) != checksum_) refuse("damaged");
  return record;
}

std::string BackupReader::read_bytes(std::size_t size) {
  std::string bytes(size, '\0');
  if (!stream_.read(bytes.data(), static_cast<std::streamsize>(size))) refuse(stream_.bad() ? "unreadable" : "cut off");
  return bytes;
}

void BackupReader::refuse(const std::string& state) const {
  throw Refusal("The backup " + file_.string() + " is " + state + ". Copy it again, or take another one.");
}

}  // namespace clus::node
