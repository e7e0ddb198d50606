#pragma once
// Names the setting that selects this process's state folder, so that error messages can say what to change.
#include <atomic>
#include <string>

namespace clus::store {

// The name of the setting that selects the state folder. Set when the configuration is read; must point to a literal.
inline constinit std::atomic<const char*> folder_setting{"CLUSAPI_STATE_DIR"};

inline std::string advice_to_set_folder(const char* which = "a folder of your own") {
  return std::string("Set ") + folder_setting.load() + " to " + which + '.';
}

}  // namespace clus::store
