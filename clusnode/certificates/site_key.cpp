#include "certificates/site_key.hpp"

#include <fcntl.h>
#include <openssl/rand.h>
#include <sys/stat.h>
#include <unistd.h>

#include <boost/algorithm/hex.hpp>
#include <cerrno>
#include <cstring>
#include <new>
#include <sstream>

#include "base/cause.hpp"
#include "base/descriptor.hpp"

namespace clus::net {
namespace {

Error refuse(Error error, const std::string& path, const std::string& why) {
  return cause::keep(error, "The site key " + path + " " + why);
}

Result<SiteKey> parse(const std::string& line) {
  SiteKey key{};
  if (line.size() != 2 * key.size()) return Error::BadConfiguration;
  try {
    boost::algorithm::unhex(line, key.begin());
  } catch (const boost::algorithm::hex_decode_error&) {
    return Error::BadConfiguration;
  }
  return key;
}

}  // namespace

Status create_site_key(const std::string& path) {
  SiteKey key;
  if (RAND_priv_bytes(key.data(), static_cast<int>(key.size())) != 1) throw std::bad_alloc();
  std::string text = "# The key of a clusapi site. Anyone who has it can act as any of its machines.\n";
  boost::algorithm::hex_lower(key, std::back_inserter(text));
  text += '\n';
  const Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
  if (!file && errno == EEXIST)
    return refuse(Error::AlreadyExists, path, "already exists. Delete it first if its site is no longer needed.");
  if (!file || ::write(*file, text.data(), text.size()) != static_cast<ssize_t>(text.size()) || ::fsync(*file) != 0) {
    const std::string why = std::strerror(errno);
    if (file) ::unlink(path.c_str());
    return refuse(Error::WriteFault, path, "cannot be written: " + why + ".");
  }
  return {};
}

Result<SiteKeys> read_site_keys(const std::string& path) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file && errno == ENOENT)
    return refuse(Error::FileNotFound, path,
                  "is missing. Copy it from another machine of the site, or create a new site.");
  struct stat found {};
  if (!file || ::fstat(*file, &found) != 0)
    return refuse(Error::AccessDenied, path, std::string("cannot be opened: ") + std::strerror(errno) + ".");
  if ((found.st_mode & (S_IRWXG | S_IRWXO)) != 0 || found.st_uid != ::geteuid())
    return refuse(Error::AccessDenied, path,
                  "is accessible to other users. Make the daemon's user its owner, with mode 0600; if others may have "
                  "read it, create a new key.");
  std::string text(1u << 16, '\0');  // 64 KiB is more than any real key file needs
  const ssize_t size = ::read(*file, text.data(), text.size());
  if (size < 0)
    return refuse(Error::BadConfiguration, path, std::string("cannot be read: ") + std::strerror(errno) + ".");
  text.resize(static_cast<std::size_t>(size));

  SiteKeys keys;
  std::istringstream lines(text);
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    line.erase(line.find_last_not_of(" \t\r") + 1);
    if (line.empty() || line.front() == '#') continue;
    const auto key = parse(line);
    if (!key)
      return refuse(
          key.error(), path,
          "has no key on line " + std::to_string(number) + ": a key is 64 hexadecimal digits. Copy the file again.");
    keys.push_back(*key);
  }
  if (keys.empty()) return refuse(Error::BadConfiguration, path, "has no key. Copy the file again.");
  return keys;
}

}  // namespace clus::net
