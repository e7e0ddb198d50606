// A program that keeps a cluster open and makes one call for each line of its input. It answers each with
// "STATUS NUMBER BEGIN END CAUSE". The times are nanoseconds of a clock that all machines of a test share.
//
//   open CLUSTER    create KEY (1: it is new)    delete KEY    count KEY (its subkeys)    large KEY (sets a value of 1 MiB)
//   version KEY (of its row in the store)        hang CLUSTER (answers in the middle of a create, forks, and stays there)
//   event - (the first opens a port for new keys; each later one waits a moment there)
//   form CLUSTER,NODE...    add NODE    destroy -    die LINE (at that line of the progress callback, counted from now)
//   state - (of this computer)    id - (of the local node)
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <iostream>
#include <sstream>

#include "base/text.hpp"
#include "clusapi.h"
#include "engine/engine.hpp"
#include "model/ground/keys.hpp"

namespace {

using namespace clus;

BOOL WINAPI hang(PVOID, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE, CLUSTER_SETUP_PHASE_SEVERITY, DWORD,
                 PCWSTR, DWORD) {
  if (phase != ClusterSetupPhaseStartingClusSvc) return TRUE;
  if (::fork() != 0) std::cout << "0 " << ::getpid() << " 0 0 " << std::endl;
  for (;;) ::pause();
}

BOOL WINAPI count_down(PVOID lines, CLUSTER_SETUP_PHASE, CLUSTER_SETUP_PHASE_TYPE, CLUSTER_SETUP_PHASE_SEVERITY, DWORD,
                       PCWSTR, DWORD) {
  if (--*static_cast<int*>(lines) == 0) std::raise(SIGKILL);
  return TRUE;
}

DWORD local_id(DWORD& number) {
  WCHAR id[16] = {'0'};
  DWORD size = 16;
  const DWORD status = GetClusterNodeId(nullptr, id, &size);
  number = static_cast<DWORD>(std::stoul(*to_utf8(id)));
  return status;
}

class Program {
 public:
  DWORD call(const std::string& verb, const std::string& name, DWORD& number) {
    const std::u16string wide = to_utf16(name);
    PCWSTR text = wide.c_str();
    if (verb == "open") {
      cluster_ = name;
      handle_ = OpenCluster(text);
      root_ = handle_ != nullptr ? GetClusterKey(handle_, KEY_ALL_ACCESS) : nullptr;
      return root_ != nullptr ? 0 : GetLastError();
    }
    if (verb == "hang") return form(name + ",H1", hang);
    if (verb == "form") return form(name, count_down);
    if (verb == "add") return AddClusterNode(handle_, text, count_down, &lines_) != nullptr ? 0 : GetLastError();
    if (verb == "destroy") return DestroyCluster(handle_, count_down, &lines_, FALSE);
    if (verb == "die") return lines_ = std::stoi(name), 0;
    if (verb == "state") return GetNodeClusterState(nullptr, &number);
    if (verb == "id") return local_id(number);
    if (verb == "event") return event();
    if (verb == "version") return version(name, number);
    if (verb == "delete") return ClusterRegDeleteKey(root_, text);
    HKEY key = nullptr;
    DWORD status = verb == "count" ? ClusterRegOpenKey(root_, text, KEY_READ, &key)
                                   : ClusterRegCreateKey(root_, text, 0, KEY_ALL_ACCESS, nullptr, &key, &number);
    if (status != 0) return status;
    if (verb == "count")
      status = ClusterRegQueryInfoKey(key, &number, nullptr, nullptr, nullptr, nullptr, nullptr, nullptr);
    if (verb == "large") status = ClusterRegSetValue(key, text, REG_BINARY, std::vector<BYTE>(1 << 20).data(), 1 << 20);
    ClusterRegCloseKey(key);
    return status;
  }

 private:
  DWORD form(const std::string& list, PCLUSTER_SETUP_PROGRESS_CALLBACK callback) {
    std::vector<std::u16string> names;
    std::istringstream words(list);
    for (std::string word; std::getline(words, word, ',');) names.push_back(to_utf16(word));
    std::vector<PCWSTR> nodes;
    for (std::size_t i = 1; i < names.size(); ++i) nodes.push_back(names[i].c_str());
    CREATE_CLUSTER_CONFIG config = {};
    config.dwVersion = CLUSAPI_VERSION;
    config.lpszClusterName = names.front().c_str();
    config.cNodes = static_cast<DWORD>(nodes.size());
    config.ppszNodeNames = nodes.data();
    config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
    handle_ = CreateCluster(&config, callback, &lines_);
    return handle_ != nullptr ? 0 : GetLastError();
  }

  DWORD event() {
    if (port_ == nullptr) {
      port_ = CreateClusterNotifyPort(static_cast<HCHANGE>(INVALID_HANDLE_VALUE),
                                      static_cast<HCLUSTER>(INVALID_HANDLE_VALUE), 0, 0);
      return RegisterClusterNotify(port_, CLUSTER_CHANGE_REGISTRY_NAME | CLUSTER_CHANGE_REGISTRY_SUBTREE, root_, 0);
    }
    DWORD_PTR key = 0;
    WCHAR name[256];
    DWORD type = 0, size = 256;
    return GetClusterNotify(port_, &key, &type, name, &size, 100);
  }

  DWORD version(const std::string& path, DWORD& number) {
    if (!engine_) engine_ = *engine::Engine::open(config::system_environment());
    const auto id = engine_->find(cluster_);
    const auto found = id ? engine_->model().store.range({.key = model::keys::reg(*id, path)}) : id.error();
    if (found && !found->kvs.empty()) number = static_cast<DWORD>(found->kvs.front().version);
    return to_win32(found.error());
  }

  std::string cluster_;
  HCLUSTER handle_ = nullptr;
  int lines_ = 0;
  HKEY root_ = nullptr;
  HCHANGE port_ = nullptr;
  std::shared_ptr<engine::Engine> engine_;
};

long long now_ns() { return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count(); }

}  // namespace

int main() {
  Program program;
  for (std::string verb, name; std::cin >> verb >> name;) {
    DWORD number = 0, size = 1'024;
    const long long begin = now_ns();
    const DWORD status = program.call(verb, name, number);
    const long long end = now_ns();
    WCHAR cause[1'024] = {};
    if (status != 0) ClusapiGetErrorCause(cause, &size);
    std::cout << status << ' ' << number << ' ' << begin << ' ' << end << ' ' << to_utf8(cause).value_or("")
              << std::endl;
  }
}
