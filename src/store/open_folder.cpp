// Opens the store in a state folder. A folder that is not writable is opened as a read-only snapshot.
#include "store/folder_setting.hpp"
#include "store/memory/memory_owners.hpp"
#include "store/open.hpp"
#include "store/read_only_store.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/snapshot.hpp"
#include "store/sqlite/sqlite_store.hpp"
#include "store/sqlite/state_folder.hpp"

namespace clus::store {

Result<Opened> open_sqlite(const std::string& folder_utf8) {
  if (!StateFolder::is_read_only(folder_utf8)) return open_sqlite(folder_utf8, SqliteOptions{});
  return contain([&]() -> Result<Opened> {
    const StateFolder folder(folder_utf8);
    Opened opened;
    opened.store = make_read_only(read_snapshot(folder), "The clusters in the state folder " + folder.path() +
                                                             " are read-only, because the folder is not writable. " +
                                                             advice_to_set_folder());
    opened.owners = make_memory_owners();
    return opened;
  });
}

}  // namespace clus::store
