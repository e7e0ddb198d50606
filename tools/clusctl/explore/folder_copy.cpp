#include "explore/folder_copy.hpp"

#include <algorithm>
#include <random>

#include "base/text.hpp"
#include "launch/children.hpp"
#include "launch/paths.hpp"
#include "launching/run_as.hpp"
#include "printing/failure.hpp"
#include "printing/messages.hpp"
#include "printing/text.hpp"

#if !defined(_WIN32)
#include <unistd.h>

#include "preload/confine_posix.h"
#include "preload/unhooked_programs_posix.h"
#endif

namespace clusctl::explore {
namespace {

namespace fs = std::filesystem;
using clus::launch::is_within;
using clus::launch::text_of;

constexpr std::size_t kManyEntries = 10'000;
constexpr std::uintmax_t kManyBytes = 1U << 30U, kMostBytes = 8 * kManyBytes;
constexpr char kRemedyForCopy[] =
    "Start explore in a smaller folder, or let all runs change this one with --writable .";

bool needs_copy([[maybe_unused]] const Call& call) {
#if defined(_WIN32)
  return true;
#else
  return confines_files(environ) &&
         (preload_of(call) == Preload::Off || bypasses_c_library(clus::launch::locate_program(call.words[0]).c_str()));
#endif
}

// Lists all that is below `folder`, except the state folders of runs. Each folder precedes its entries.
std::vector<fs::directory_entry> list_entries(const fs::path& folder, const fs::path& state_folder) {
  std::vector<fs::directory_entry> entries;
  std::uintmax_t bytes = 0;
  std::error_code error, ignored;
  const bool has_runs = is_within(state_folder, folder);
  const std::uintmax_t most_bytes = std::min(kMostBytes, space(state_folder, ignored).available);
  for (fs::recursive_directory_iterator each(folder, fs::directory_options::skip_permission_denied, error), end;
       each != end; each.increment(error)) {
    if (has_runs && text_of(each->path().filename()).starts_with("clusctl-") &&
        equivalent(each->path().parent_path(), state_folder.parent_path(), ignored)) {
      each.disable_recursion_pending();
      continue;
    }
    if (is_regular_file(each->symlink_status(ignored))) {
      const std::uintmax_t size = each->file_size(ignored);
      bytes += ignored ? 0 : size;
    }
    entries.push_back(*each);
    if (bytes > most_bytes)
      throw Failure{kFailed,
                    "Each run of this command needs a copy of the current folder, which may have at most 8 GiB, "
                    "and must fit into the temporary folder.",
                    kRemedyForCopy};
  }
  if (error) throw Failure{kFailed, "Cannot list the current folder: " + error.message(), kRemedyForCopy};
  if (entries.size() > kManyEntries || bytes > kManyBytes)
    advise("Each run is slow, because it needs a copy of the current folder, which has " +
           std::to_string(entries.size()) + " entries and " + std::to_string(bytes >> 20U) + " MiB. " + kRemedyForCopy);
  return entries;
}

// Copies a file, link or empty folder. Leaves out a file that the command could not read either, such as a locked one.
void copy_entry(const fs::directory_entry& entry, const fs::path& target) {
  std::error_code error, ignored;
  const fs::file_status status = entry.symlink_status(ignored);
  if (is_symlink(status)) {
    copy_symlink(entry, target, error);
  } else if (is_directory(status)) {
    create_directory(target, error);
  } else if (is_regular_file(status)) {
    if (copy_file(entry, target, error)) last_write_time(target, entry.last_write_time(ignored), ignored);
  }
  if (error == std::errc::no_space_on_device)
    throw Failure{kFailed, "Cannot copy the current folder: " + error.message(), kRemedyForCopy};
}

// Returns the path in `copy` for an absolute path within `original`, however that is spelled, and other text unchanged.
// Replaces only the folder, because the rest may be a command line. Spares what is not copied, or is `writable`.
std::string in_copy(const std::string& text, const fs::path& original, const fs::path& copy,
                    const std::vector<fs::path>& writable) {
  const fs::path path = system_path(text).lexically_normal();
  // Compare the drives first, so that an argument such as \\SERVER\share causes no access to the network.
  if (!path.is_absolute() || !clus::same_folded(text_of(path.root_name()), text_of(original.root_name())) ||
      !is_within(path, original))
    return text;
  std::error_code ignored;
  const auto holds_it = [&](const fs::path& each) { return is_within(path, original / each); };
  if (is_other(path, ignored) || std::ranges::any_of(writable, holds_it)) return text;
  for (std::size_t end = 0; end != text.size();) {
    end = std::min(text.find_first_of("/\\", end + 1), text.size());
    if (const fs::path folder = system_path(text.substr(0, end));
        folder.is_absolute() && equivalent(folder, original, ignored))
      return text_of(copy) + text.substr(end);
  }
  return text;
}

// Copies a file or folder of the run to `target`, but no file that is older than the user's. Throws on an error.
void copy_back(const fs::directory_entry& entry, const fs::path& target) {
  if (entry.is_symlink()) return;
  if (entry.is_directory()) {
    create_directory(target);
    for (const fs::directory_entry& each : fs::directory_iterator(entry))
      copy_back(each, target / each.path().filename());
  } else if (entry.is_regular_file() && (!exists(target) || entry.last_write_time() > last_write_time(target))) {
    const fs::path whole = fs::path(target) += '.' + std::to_string(std::random_device()());
    copy_file(entry, whole);
    rename(whole, target);
  }
}

}  // namespace

FolderCopy::FolderCopy(const Call& call, const OwnStateFolder& folder) : command_(call.words) {
  std::error_code error;
  original_ = fs::current_path(error);
  if (error || !needs_copy(call)) return;
  for (const std::string& each : call.texts("--writable")) {
    const fs::path path = system_path(path_of(each));
    if (is_within(original_, path)) return;
    if (is_within(path, original_)) writable_.push_back(relative(path, original_, error));
  }
  for (std::string& word : command_)
    if (word.starts_with("..") && exists(system_path(word), error)) word = text_of(original_ / system_path(word));
  const fs::path state_folder = system_path(folder.path()), copy = state_folder / "current";
  const std::vector<fs::directory_entry> entries = list_entries(original_, state_folder);
  create_directories(copy, error);
  for (const fs::directory_entry& each : entries) {
    const fs::path name = each.path().lexically_relative(original_);
    copy_entry(each, copy / name);
    const auto holds_it = [&](const fs::path& path) { return std::ranges::mismatch(path, name).in1 == path.end(); };
    if (std::ranges::any_of(writable_, holds_it) && exists(symlink_status(copy / name, error))) copied_.push_back(name);
  }
  complete_at_ = last_write_time(copy, error);  // the file system's clock can lag behind that of the process
  current_path(copy, error);
  if (error) throw Failure{kFailed, "Cannot copy the current folder: " + error.message(), kRemedyForCopy};
  copy_ = fs::current_path(error);  // without links, as the command sees its folder
  for (std::string& word : command_) {
    const std::size_t value = system_path(word).is_absolute() ? 0 : word.find('=') + 1;
    word = word.substr(0, value) + in_copy(word.substr(value), original_, copy_, writable_);
  }
}

std::string FolderCopy::original_of(const std::string& path) const {
  if (copy_.empty()) return path;
  const fs::path name = system_path(path).lexically_relative(copy_);
  return name.empty() || *name.begin() == ".." ? path : text_of(original_ / name);
}

FolderCopy::~FolderCopy() {
  if (copy_.empty()) return;
  std::error_code ignored;
  current_path(original_, ignored);
  try {
    for (const fs::path& each : writable_) copy_back(fs::directory_entry(copy_ / each, ignored), original_ / each);
    for (auto each = copied_.rbegin(); each != copied_.rend(); ++each)
      if (!exists(symlink_status(copy_ / *each))) remove(original_ / *each, ignored);
  } catch (const std::exception& error) {
    warn(std::string("A change to a writable path was not kept: ") + error.what());
  }
}

}  // namespace clusctl::explore
