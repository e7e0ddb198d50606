#include "runner/network/hosts_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <optional>

#include "base/cause.hpp"
#include "base/format.hpp"
#include "base/log.hpp"
#include "runner/network/file_calls.hpp"
#include "runner/network/label.hpp"

namespace clus::runner::network {
namespace {

namespace fs = std::filesystem;

// Marks of the cluster's block in the hosts file. Every line of the block is marked, so that no other line is ever
// deleted, however the file is edited.
constexpr std::string_view kBlockBegin = "# BEGIN clusapi: the names of clusters. clusnode rewrites these lines.";
constexpr std::string_view kBlockEnd = "# END clusapi", kLineMark = "# by clusnode";
constexpr std::string_view kBlanks = " \t\r\n";
constexpr int kWriteAttempts = 5;

using Addresses = std::map<std::string, std::set<Ip>>;

bool is_of_block(std::string_view line) {
  line = line.substr(0, line.find_last_not_of(kBlanks) + 1);
  return line == kBlockBegin || line == kBlockEnd || line.ends_with(kLineMark);
}

std::string_view take_word(std::string_view& text) {
  text.remove_prefix(std::min(text.find_first_not_of(kBlanks), text.size()));
  const std::string_view word = text.substr(0, text.find_first_of(kBlanks));
  text.remove_prefix(word.size());
  return word;
}

struct Rewritten {
  std::string text{};
  std::set<std::string> left_out{};
};

Rewritten with_block(std::string_view old, const Addresses& names) {
  Rewritten result;
  std::optional<std::size_t> block_at;
  while (!old.empty()) {
    const std::string_view line = old.substr(0, std::min(old.find('\n'), old.size() - 1) + 1);
    old.remove_prefix(line.size());
    if (is_of_block(line)) {
      block_at = block_at.value_or(result.text.size());
      continue;
    }
    result.text += line;
    std::string_view words = line.substr(0, line.find('#'));
    for (take_word(words); !words.empty();)
      if (std::string name = lower_ascii(take_word(words)); names.contains(name))
        result.left_out.insert(std::move(name));
  }
  std::string lines;
  for (const auto& [name, addresses] : names)
    for (const Ip& address : addresses)
      if (!result.left_out.contains(name)) lines += address.text() + '\t' + name + '\t' + std::string(kLineMark) + '\n';
  if (lines.empty()) return result;
  if (!result.text.empty() && !result.text.ends_with('\n') && !block_at) result.text += '\n';
  result.text.insert(block_at.value_or(result.text.size()),
                     std::string(kBlockBegin) + '\n' + lines + std::string(kBlockEnd) + '\n');
  return result;
}

std::string read_hosts(const fs::path& file) {
  const int opened = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  return opened < 0 && errno == ENOENT ? std::string() : read_all(Descriptor(checked(opened, "open")));
}

// Copies the owner, mode and extended attributes of `file` to `draft`. The attributes hold ACLs and SELinux labels.
void copy_access(const fs::path& file, const Descriptor& draft) {
  struct stat old {};
  checked(::stat(file.c_str(), &old), "stat");
  checked(::fchown(*draft, old.st_uid, old.st_gid), "chown");
  checked(::fchmod(*draft, old.st_mode & 07777), "chmod");
  std::vector<char> names(65'536), value(65'536);
  const ssize_t end = ::listxattr(file.c_str(), names.data(), names.size());
  for (const char* name = names.data(); name - names.data() < end; name += std::strlen(name) + 1)
    if (const ssize_t size = ::getxattr(file.c_str(), name, value.data(), value.size()); size >= 0)
      checked(::fsetxattr(*draft, name, value.data(), static_cast<std::size_t>(size), 0), "setxattr");
}

// Replaces the file atomically with `text`. Returns false, without a change, if its content is no longer `old`.
bool replace_whole(const fs::path& file, const std::string& old, const std::string& text) {
  struct Draft {
    fs::path path;
    ~Draft() { ::unlink(path.c_str()); }
  } const draft{file.parent_path() / ('.' + file.filename().string() + ".clusnode")};
  ::unlink(draft.path.c_str());
  const Descriptor output(checked(::open(draft.path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600), "create"));
  write_at(output, 0, text);
  if (fs::exists(file))
    copy_access(file, output);
  else
    checked(::fchmod(*output, 0644), "chmod");
  checked(::fsync(*output), "sync");
  if (read_hosts(file) != old) return false;
  checked(::rename(draft.path.c_str(), file.c_str()), "rename");
  return true;
}

// Overwrites the file with `text` from the first difference on. Grows the file first, so that a full disk loses
// nothing. Returns false, without a change, if its content is no longer `old`.
bool write_in_place(const fs::path& file, const std::string& old, const std::string& text) {
  const Descriptor output(checked(::open(file.c_str(), O_RDWR | O_CLOEXEC), "open"));
  if (read_all(output) != old) return false;
  std::string padded = text;
  padded.resize(std::max(text.size(), old.size()), '\n');
  try {
    write_at(output, old.size(), std::string(padded.size() - old.size(), '\n'));
  } catch (const std::system_error&) {
    checked(::ftruncate(*output, std::ssize(old)), "truncate");
    throw;
  }
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(old, padded).in1 - old.begin());
  write_at(output, same, std::string_view(padded).substr(same));
  checked(::ftruncate(*output, std::ssize(text)), "truncate");
  checked(::fsync(*output), "sync");
  return true;
}

bool write_hosts(const fs::path& file, const std::string& old, const std::string& text) {
  try {
    if (!fs::exists(file) || fs::hard_link_count(file) == 1) return replace_whole(file, old, text);
  } catch (const std::system_error& error) {
    // Unless the disk is full or failing, fall back to writing in place: in a container the file is a mount point, and
    // its folder may be read-only.
    if (error.code().value() == ENOSPC || error.code().value() == EIO || !fs::exists(file)) throw;
  }
  return write_in_place(file, old, text);
}

}  // namespace

Status HostsFile::write(const std::vector<NameGrant>& names) {
  Addresses wanted;
  for (const NameGrant& name : names) {
    if (!is_plain(name.label))
      return cause::keep(Error::InvalidName,
                         "A name has characters other than letters, digits and hyphens. Correct it.");
    wanted[lower_ascii(name.label)].insert(name.addresses.begin(), name.addresses.end());
  }
  const std::lock_guard lock(mutex_);
  const std::string failure = "The names of clusters cannot be written to " + file_.string();
  try {
    const fs::path file = fs::weakly_canonical(file_);
    for (int attempt = 0; attempt < kWriteAttempts; ++attempt) {
      const std::string old = read_hosts(file);
      Rewritten next = with_block(old, wanted);
      if (next.text != old && !write_hosts(file, old, next.text)) continue;
      for (const std::string& name : next.left_out)
        if (!left_out_.contains(name))
          log::warning("The name " + name + " resolves as a line of " + file_.string() +
                       " says. Remove it there, and it resolves as the cluster says.");
      left_out_ = std::move(next.left_out);
      return {};
    }
  } catch (const std::system_error& error) {
    return cause::keep(
        error.code().value() == ENOSPC ? Error::DiskFull : Error::WriteFault,
        failure + " (" + error.what() + "). Make the file writable for root, on a disk with free space.");
  }
  return cause::keep(Error::Busy, failure + ", because another program keeps changing it. Stop that program.");
}

}  // namespace clus::runner::network
