#include "store/sqlite/failure.hpp"

#include "store/descriptors.hpp"
#include "store/folder_setting.hpp"

namespace clus::store {
namespace {

// Returns an explanation and a remedy to put before the technical message, or an empty string if the error needs none.
std::string in_plain_words(Error error) {
  switch (error) {
    case Error::DiskFull:
      return "The disk with the state folder is full. Free some space, and try again. ";
    case Error::DatabaseCorrupt:
      return "The database in the state folder is damaged. It is left as it is; move the folder away to start over. ";
    case Error::PathTooLong:
      return advice_to_set_folder("a folder with a shorter path") + ' ';
    default:
      return "";
  }
}

#if !defined(_WIN32)
constinit thread_local int t_quiet = 0;
#endif

}  // namespace

#if !defined(_WIN32)
QuietFailures::QuietFailures() noexcept { ++t_quiet; }
QuietFailures::~QuietFailures() { --t_quiet; }
#endif

void fail(Error error, const std::string& message) {
#if !defined(_WIN32)
  if (t_quiet != 0) throw Failure{error};
#endif
  const std::string words = in_plain_words(error);
  throw Failure{cause::tell(error, words.empty() ? message : words + "(" + message + ")")};
}

void fail_if_out_of_descriptors(int code, const std::string& message) {
  if (const char* const words = lack_of_descriptors(code)) fail(Error::NotEnoughMemory, words + (" (" + message + ")"));
}

}  // namespace clus::store
