// cluspreload.exe: preloads the libraries of its own folder into an x86 process for an x64 parent, or the reverse. The
// two arguments are the inherited handles of the suspended process and of its initial thread.
#include <cstdio>
#include <cstdlib>

#include "preload/files.hpp"
#include "preload/preload.hpp"

int main(int argc, char** argv) {
  using namespace clus::preload;
  const auto handle = [&](int index) { return ULongToHandle(std::strtoul(argv[index], nullptr, 10)); };
  if (argc != 3 || GetProcessId(handle(1)) == 0 || !has_own_architecture(handle(1))) {
    std::fputs("cluspreload is an internal helper of \"clusctl run\".\n", stderr);
    return 64;
  }
  preload(handle(1), handle(2), folder_of(nullptr));
  return 0;
}
