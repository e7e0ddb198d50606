#include "forming.hpp"

#include <algorithm>
#include <charconv>
#include <cstdio>
#include <cstdlib>

#include "caller.hpp"
#include "failure.hpp"
#include "messages.hpp"
#include "model/names.hpp"
#include "session.hpp"
#include "states.hpp"
#include "text.h"
#include "text.hpp"
extern "C" {
#include "error_text.h"
#include "progress.h"
}
#if defined(_WIN32)
#include <objbase.h>
#endif

namespace clusctl {
namespace {

// The documentation of CreateCluster asks for COM.
class Com {
#if defined(_WIN32)
 public:
  Com() : begun_(SUCCEEDED(CoInitializeEx(nullptr, COINIT_MULTITHREADED | COINIT_DISABLE_OLE1DDE))) {}
  ~Com() {
    if (begun_) CoUninitialize();
  }
  Com(const Com&) = delete;
  Com& operator=(const Com&) = delete;

 private:
  const bool begun_;
#else
 public:
  Com() {}
#endif
};

using Warnings = std::vector<std::string>;

BOOL WINAPI keep_warning(PVOID warnings, CLUSTER_SETUP_PHASE, CLUSTER_SETUP_PHASE_TYPE type,
                         CLUSTER_SETUP_PHASE_SEVERITY severity, DWORD, PCWSTR object, DWORD status) {
  if (severity < ClusterSetupPhaseWarning) return TRUE;
  if (type == ClusterSetupPhaseReport) {  // the object is an explanation
    static_cast<Warnings*>(warnings)->push_back(narrow(object));
    return TRUE;
  }
  if (status == ERROR_SUCCESS) return TRUE;
  char* text = describe_status(status);
  static_cast<Warnings*>(warnings)->push_back(narrow(object) + ": " + text);
  std::free(text);
  return TRUE;
}

// Of what is there nevertheless; a failure speaks for itself.
void tell(const Warnings& warnings) {
  for (const auto& warning : warnings) warn(warning);
}

struct Address {
  Wide text;
  DWORD prefix = 0;
};

Address read_address(const std::string& text) {
  const std::size_t slash = text.find('/');
  Address address;
  const char* const end = text.data() + text.size();
  const auto read = slash == std::string::npos ? std::from_chars_result{end, std::errc::invalid_argument}
                                               : std::from_chars(text.data() + slash + 1, end, address.prefix);
  if (read.ec != std::errc() || read.ptr != end || slash == 0) {
    throw WrongUsage{"\"" + text + "\" is not ADDRESS/PREFIX, such as 10.0.0.10/24", {}};
  }
  address.text = wide(text.substr(0, slash));
  return address;
}

// Stands between the library and another callback, and notes which phases ended badly.
struct SetupWatch {
  PCLUSTER_SETUP_PROGRESS_CALLBACK report;
  void* argument;
  bool has_problem = false;
  std::vector<std::string> resources{};

  static BOOL WINAPI call(PVOID self, CLUSTER_SETUP_PHASE phase, CLUSTER_SETUP_PHASE_TYPE type,
                          CLUSTER_SETUP_PHASE_SEVERITY severity, DWORD percent, PCWSTR object, DWORD status) {
    SetupWatch& watch = *static_cast<SetupWatch*>(self);
    if (type == ClusterSetupPhaseEnd && status != ERROR_SUCCESS) {
      watch.has_problem = true;
      if (phase == ClusterSetupPhaseCreateIPAddressResources || phase == ClusterSetupPhaseCreateNetworkName)
        watch.resources.push_back(narrow(object));
    }
    return watch.report(watch.argument, phase, type, severity, percent, object, status);
  }
};

// Goes by the present states, because a node or a resource may have recovered since its report.
std::vector<std::string> unfinished_parts(HCLUSTER cluster, const std::vector<std::string>& resources) {
  std::vector<std::string> parts;
  for (const std::string& name : names_of(cluster, Kind::Node)) {
    const CLUSTER_NODE_STATE state = GetClusterNodeState(open_node(cluster, name).get());
    if (state != ClusterNodeUp) parts.push_back("node " + name + " is " + state_name(state));
  }
  for (const std::string& name : resources) {
    const Resource resource(OpenClusterResource(cluster, wide(name).c_str()));
    if (!resource) {
      parts.push_back("resource \"" + name + "\" is missing");
      continue;
    }
    const CLUSTER_RESOURCE_STATE state = GetClusterResourceState(resource.get(), nullptr, nullptr, nullptr, nullptr);
    if (state != ClusterResourceOnline) parts.push_back("resource \"" + name + "\" is " + state_name(state));
  }
  return parts;
}

std::string warning_about(HCLUSTER cluster, const std::string& name, const SetupWatch& watch) {
  if (!watch.has_problem) return {};
  const std::string start = "Cluster " + name + " was created, but ";
  try {
    const std::vector<std::string> parts = unfinished_parts(cluster, watch.resources);
    return parts.empty() ? std::string() : start + "is incomplete: " + joined(parts, ", ") + ".";
  } catch (const Failure&) {  // the cluster exists all the same
    return start + "a phase failed, and its state cannot be read.";
  }
}

}  // namespace

FormedCluster form_with_reports(const NewCluster& wanted, PCLUSTER_SETUP_PROGRESS_CALLBACK report, void* argument) {
  const auto& [name, nodes, addresses, distributed] = wanted;
  const auto has_domain = [](const std::string& node) { return !clus::model::domain_of(node).empty(); };
  const bool nodes_choose = std::any_of(nodes.begin(), nodes.end(), has_domain);
  const Wide wide_name = wide(nodes_choose ? name : clus::model::qualified_name(name, caller().domain));
  std::vector<Wide> names;
  std::vector<PCWSTR> name_list;
  std::vector<Address> read_addresses;
  std::vector<CLUSTER_IP_ENTRY> entries;
  for (const auto& node : nodes) names.push_back(wide(node));
  for (const auto& node : names) name_list.push_back(node.c_str());
  for (const auto& address : addresses) read_addresses.push_back(read_address(address));
  for (const auto& address : read_addresses) entries.push_back({address.text.c_str(), address.prefix});
  CREATE_CLUSTER_CONFIG config{};
  config.dwVersion = CLUSAPI_VERSION;
  config.lpszClusterName = wide_name.c_str();
  config.cNodes = static_cast<DWORD>(name_list.size());
  config.ppszNodeNames = name_list.data();
  config.cIpEntries = static_cast<DWORD>(entries.size());
  config.pIpEntries = entries.data();
  config.managementPointType = CLUSTER_MGMT_POINT_TYPE_CNO;
  config.managementPointResType = distributed ? CLUSTER_MGMT_POINT_RESTYPE_DNN : CLUSTER_MGMT_POINT_RESTYPE_AUTO;
  const Com com;
  SetupWatch watch{report, argument};
  const FromAnywhere anywhere;
  FormedCluster formed{Cluster(CreateCluster(&config, SetupWatch::call, &watch)), {}};
  if (!formed.handle) throw failure(GetLastError());
  formed.warning = warning_about(formed.handle.get(), name, watch);
  return formed;
}

void form_on_terminal(const NewCluster& wanted) {
  ::Progress progress{ProgressLogAndBar, 0, 0};
  std::unique_ptr<::Progress, decltype(&progress_end)> bar(&progress, progress_end);
  const FormedCluster formed = form_with_reports(wanted, progress_report, &progress);
  bar.reset();
  if (formed.warning.empty())
    print_safe_line(stdout, "Cluster %s was created.", wanted.name.c_str());
  else
    warn(formed.warning);
}

Cluster form_cluster(const std::string& name, const std::vector<std::string>& nodes,
                     const std::vector<std::string>& addresses, bool distributed) {
  Warnings warnings;
  FormedCluster formed = form_with_reports({name, nodes, addresses, distributed}, keep_warning, &warnings);
  tell(warnings);
  if (!formed.warning.empty()) warn(formed.warning);
  return std::move(formed.handle);
}

Node join_node(HCLUSTER cluster, const std::string& name) {
  const Com com;
  Warnings warnings;
  const FromAnywhere anywhere;
  Node node(AddClusterNode(cluster, wide(name).c_str(), keep_warning, &warnings));
  if (!node) throw failure(GetLastError());
  tell(warnings);
  return node;
}

}  // namespace clusctl
