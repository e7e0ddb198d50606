#include "config/use_marker.hpp"

#if defined(_WIN32)
#include <windows.h>

#include "base/process_identity.hpp"
#include "base/windows_path.hpp"
#else
#include <unistd.h>
#endif

namespace clus::config {

void remove_unused_marker(const std::string& state_dir) {
  const std::string marker = state_dir + '/' + kUnusedMarker;
#if defined(_WIN32)
  const ProcessIdentity identity;
  RemoveDirectoryW(long_path(marker).c_str());
#else
  rmdir(marker.c_str());
#endif
}

}  // namespace clus::config
