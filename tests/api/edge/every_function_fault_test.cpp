// Every function for which a fault is accepted meets it, and under its own name.
#include <algorithm>
#include <cstddef>
#include <tuple>
#include <type_traits>

#include "../failures.hpp"
#include "clusapi/testing.h"
#include "engine/faulty_functions.hpp"
#include "function_faults.hpp"

#if !defined(__i386__)  // no header declares them
extern "C" {
decltype(ClusterRegCreateKey) ClusterRegCreateKeyForceSync;
decltype(ClusterRegDeleteKey) ClusterRegDeleteKeyForceSync;
decltype(ClusterRegSetValue) ClusterRegSetValueForceSync;
decltype(ClusterRegDeleteValue) ClusterRegDeleteValueForceSync;
}
#endif

namespace clus::test {
namespace {

// The types of which one value serves all functions.
using SingleArguments = std::tuple<HCLUSTER, HNODE, HGROUP, HGROUPSET, HRESOURCE, HNETWORK, HNETINTERFACE, HKEY,
                                   HREGBATCHPORT, LPCWSTR, PCREATE_CLUSTER_CONFIG, PCREATE_CLUSTER_NAME_ACCOUNT,
                                   PCLUSTER_AVAILABILITY_SET_CONFIG, PCLUSTER_CREATE_GROUP_INFO, LPCLUSTERVERSIONINFO>;

template <class T, class Tuple>
constexpr bool kIsAmong = false;
template <class T, class... All>
constexpr bool kIsAmong<T, std::tuple<All...>> = (std::is_same_v<T, All> || ...);

// An argument of every type. Functions check their arguments before they reach a cluster, and which numbers and buffers
// they accept differs. So a test tries each of kForms.
struct AnyArguments {
  static constexpr int kForms = 4;

  template <class T>
  T get() {
    if constexpr (kIsAmong<T, SingleArguments>) {
      return std::get<T>(singles);
    } else if constexpr (std::is_same_v<T, HCHANGE>) {
      return ports[function.ends_with("V2") ? 1 : 0];
    } else if constexpr (std::is_same_v<T, HREGBATCH>) {
      HREGBATCH batch = batches.back();
      batches.pop_back();
      return batch;
    } else if constexpr (std::is_same_v<T, HREGREADBATCH>) {
      HREGREADBATCH batch = read_batches.back();
      read_batches.pop_back();
      return batch;
    } else if constexpr (std::is_same_v<T, void*>) {
      if (function.starts_with("RegisterClusterNotify")) return std::get<HCLUSTER>(singles);
      return form / 2 == 0 ? nullptr : buffer;
    } else if constexpr (std::is_same_v<T, BOOL>) {
      return TRUE;
    } else if constexpr (std::is_integral_v<T> || std::is_enum_v<T>) {
      return static_cast<T>(form % 2);
    } else if constexpr (!std::is_pointer_v<T> || std::is_function_v<std::remove_pointer_t<T>>) {
      return T{};
    } else {
      return static_cast<T>(static_cast<void*>(buffer));
    }
  }

  SingleArguments singles{};
  HCHANGE ports[2] = {};
  std::vector<HREGBATCH> batches;  // a call takes one away
  std::vector<HREGREADBATCH> read_batches;
  alignas(std::max_align_t) char buffer[1024] = {};
  std::string_view function;
  int form = 0;
};

// Returns the code of a call, from where a function of its kind has it.
template <class Returned, class... Parameters>
DWORD code_of_call(Returned(WINAPI* function)(Parameters...), AnyArguments& arguments) {
  SetLastError(ERROR_SUCCESS);
  const Returned result = function(arguments.get<Parameters>()...);
  if constexpr (std::is_pointer_v<Returned>) {
    return result ? kSuccess : GetLastError();
  } else if constexpr (std::is_enum_v<Returned>) {
    return static_cast<int>(result) == -1 ? GetLastError() : kSuccess;
  } else {
    const bool is_truth =
        arguments.function == "CanResourceBeDependent" || arguments.function == "GetClusterResourceNetworkName";
    return !is_truth ? static_cast<DWORD>(result) : result ? kSuccess : GetLastError();
  }
}

struct AnyFunction {
  std::string_view name;
  DWORD (*call)(AnyArguments&);
};

constexpr AnyFunction kAllFunctions[] = {
#define IMPLEMENTED(Name) {#Name, [](AnyArguments& arguments) { return code_of_call(Name, arguments); }},
#if defined(__i386__)
#define IMPLEMENTED_ON_X64(Name)
#else
#define IMPLEMENTED_ON_X64(Name) IMPLEMENTED(Name)
#endif
#define NOT_IMPLEMENTED(Name)
#include "exported_names.inc"
#undef IMPLEMENTED
#undef IMPLEMENTED_ON_X64
#undef NOT_IMPLEMENTED
};

// All faults are there at once, each with a code of its own. So a call that counts for another function fails the test, too.
TEST_F(FunctionFaults, EveryFunctionThatMayHaveOneMeetsItsOwn) {
  [[maybe_unused]] const Com com;
  ASSERT_NO_FATAL_FAILURE(make());
  const Text name = wide("C1");
  const Node first = node("N1");
  const Group group = new_group("Web");
  const Resource resource = new_resource(group, "App");
  const Closing<HGROUPSET> group_set(CreateClusterGroupSet(cluster_.get(), wide("Set").c_str()));
  const Network network(OpenClusterNetwork(cluster_.get(), wide("Cluster Network 1").c_str()));
  const NetInterface adapter(OpenClusterNetInterface(cluster_.get(), wide("N1 - Ethernet").c_str()));
  const Key key(GetClusterKey(cluster_.get(), KEY_ALL_ACCESS));
  const auto no_port = static_cast<HCHANGE>(INVALID_HANDLE_VALUE);
  const Closing<HCHANGE> port(CreateClusterNotifyPort(no_port, cluster_.get(), 0, 0));
  const Closing<HCHANGE> second_port(CreateClusterNotifyPortV2(no_port, cluster_.get(), nullptr, 0, 0));
  HREGBATCHPORT batch_port = nullptr;
  ASSERT_EQ(ClusterRegCreateBatchNotifyPort(key.get(), &batch_port), 0);
  const Closing<HREGBATCHPORT> closing(batch_port);
  const Group something_to_tell = new_group("Told");  // so that the port would not wait for ever

  Request request("C1", {"M1"});
  CREATE_CLUSTER_NAME_ACCOUNT account = {};
  account.dwVersion = CLUSAPI_VERSION;
  account.lpszClusterName = name.c_str();
  CLUSTER_AVAILABILITY_SET_CONFIG availability = {};
  availability.dwVersion = CLUSTER_AVAILABILITY_SET_CONFIG_V1;
  AnyArguments arguments;
  arguments.singles = {cluster_.get(),  first.get(),   group.get(),   group_set.get(), resource.get(),
                       network.get(),   adapter.get(), key.get(),     batch_port,      name.c_str(),
                       &request.config, &account,      &availability, nullptr,         nullptr};
  arguments.ports[0] = port.get();
  arguments.ports[1] = second_port.get();
  for (int i = 0; i < 2; ++i) {
    ASSERT_EQ(ClusterRegCreateBatch(key.get(), &arguments.batches.emplace_back()), 0);
    ASSERT_EQ(ClusterRegCreateReadBatch(key.get(), &arguments.read_batches.emplace_back()), 0);
  }

  constexpr DWORD kFirstCode = 30'000;
  std::vector<AnyFunction> accepted;
  // A fault includes the later forms of its function, so theirs come first.
  std::vector<AnyFunction> all(std::begin(kAllFunctions), std::end(kAllFunctions));
  std::ranges::sort(all, std::greater(), [](const AnyFunction& each) { return std::string_view(each.name); });
  for (const AnyFunction& function : all) {
    const auto fault = fault_of(function.name, kFirstCode + static_cast<DWORD>(accepted.size()));
    if (!engine::objection_to_function(fault).empty()) continue;
    inject(fault);
    accepted.push_back(function);
  }
  EXPECT_GT(accepted.size(), 190U);

  DWORD wanted = kFirstCode;
  for (const AnyFunction& function : accepted) {
    arguments.function = function.name;
    DWORD code = kInvalidParameter;
    for (arguments.form = 0; code == kInvalidParameter && arguments.form < AnyArguments::kForms; ++arguments.form)
      code = function.call(arguments);
    EXPECT_EQ(code, wanted++) << function.name;
    EXPECT_TRUE(cause().starts_with(std::string(function.name) + " failed")) << function.name << ": " << cause();
  }
  EXPECT_EQ(left(), std::vector<std::string>());
}

}  // namespace
}  // namespace clus::test
