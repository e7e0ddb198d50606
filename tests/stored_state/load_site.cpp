// Makes a state folder of the keys of a stored site, or of its backup, so that clusctl reads them without a daemon.
//   load_site KEYS|BACKUP FOLDER
#include <cstdio>

#include "node/site/backup_file.hpp"
#include "site_keys.hpp"
#include "store/open.hpp"

namespace {

void load_backup(const std::string& file, clus::store::Store& store) {
  using namespace clus::store;
  clus::node::BackupReader(file).replay([&](const std::string& key, const std::optional<std::string>& value) {
    if (!store.txn({.then = {value ? Op(Put{key, *value}) : Op(Delete{key})}, .durable = false}))
      throw std::runtime_error("the store does not take " + file);
  });
}

}  // namespace

int main(int argc, char** argv) try {
  if (argc != 3) throw std::runtime_error("expects KEYS or BACKUP, and FOLDER");
  const auto opened = clus::store::open_sqlite(argv[2]);
  if (!opened) throw std::runtime_error("the folder cannot be opened");
  const std::string file = argv[1];
  (file.ends_with(".backup") ? load_backup : clus::test::load_site_keys)(file, *opened->store);
  return 0;
} catch (const std::exception& error) {
  std::fprintf(stderr, "load_site: %s\n", error.what());
  return 1;
}
