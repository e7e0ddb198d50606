// Makes a state folder of the keys of a stored site, so that clusctl reads them without a daemon.
//   load_site KEYS FOLDER
#include <cstdio>

#include "site_keys.hpp"
#include "store/open.hpp"

int main(int argc, char** argv) try {
  if (argc != 3) throw std::runtime_error("expects KEYS FOLDER");
  const auto opened = clus::store::open_sqlite(argv[2]);
  if (!opened) throw std::runtime_error("the folder cannot be opened");
  clus::test::load_site_keys(argv[1], *opened->store);
  return 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "load_site: %s\n", error.what());
  return 1;
}
