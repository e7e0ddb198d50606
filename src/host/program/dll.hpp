#pragma once
// The loaded resource DLL. Executes a Call by invoking the entry point with the signature of the DLL's Resource API
// version. Thread-safe.
#include <resapi.h>

#include <map>

#include "base/sync.hpp"
#include "host/contract/call.hpp"

namespace clus::host {

class Dll {
 public:
  Dll(std::string file, std::string cluster) : file_(std::move(file)), cluster_(std::move(cluster)) {}
  Outcome call(const Call& call);

 private:
  struct Opened {
    RESID id = nullptr;
    HKEY key = nullptr;
  };

  void load(const Call& call);
  Answer startup(const Call& call);
  Answer open(const Call& call, const CLRES_FUNCTION_TABLE& table);

  const std::string file_, cluster_;
  PSTARTUP_ROUTINE startup_ = nullptr;  // the DLL's Startup export; load() sets it and the next two members
  PSTARTUP_EX_ROUTINE startup_ex_ = nullptr;
  Answer loaded_;

  Mutex mutex_;
  // The entry points of each resource type, by case-folded type name. Entries beyond a table's version are null.
  std::map<std::string, CLRES_FUNCTION_TABLE> tables_;
  std::map<Handle, Opened> opened_;
};

}  // namespace clus::host
