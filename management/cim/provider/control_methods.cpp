// The WMI methods that each send a single control code.
#include "cim/provider/method_call.hpp"
#include "property_list/property_list.hpp"

namespace clus::cim {
namespace {

void execute_control(MethodCall& call) {
  std::string answer;
  const DWORD code =
      call.subject->handle().receive(call.need("ControlCode").number("ControlCode"), answer, call.bytes("InputBuffer"));
  if (code != ERROR_RESOURCE_PROPERTIES_STORED) check(code);
  const auto* const bytes = reinterpret_cast<const unsigned char*>(answer.data());
  call.output.set("OutputBuffer", Numbers(bytes, bytes + answer.size()));
  call.output.set("OutputBufferSize", unsigned_value(answer.size()));
}

template <DWORD Function>
void change_checkpoint(MethodCall& call) {
  call.subject->handle().tell(Function, property_list::text_bytes(call.need("CheckpointName").text("CheckpointName")));
}

template <DWORD Function>
void check_voter(MethodCall& call) {
  const std::string answer =
      call.connection.cluster().ask(Function, property_list::text_bytes(call.subject->handle().id()));
  call.output.set("ReturnValue", property_list::number_in(answer) == CLUSTER_QUORUM_LOST);
}

constexpr MethodBody kControlMethods[] = {
    {"Cluster.ExecuteClusterControl", execute_control},
    {"Node.ExecuteNodeControl", execute_control},
    {"ResourceGroup.ExecuteGroupControl", execute_control},
    {"Resource.ExecuteResourceControl", execute_control},
    {"ResourceType.ExecuteResourceTypeControl", execute_control},
    {"Network.ExecuteNetworkControl", execute_control},
    {"NetworkInterface.ExecuteNetworkInterfaceControl", execute_control},
    {"Node.WillEvictLoseQuorum", check_voter<CLCTL_CHECK_VOTER_EVICT>},
    {"Node.WillOfflineLoseQuorum", check_voter<CLCTL_CHECK_VOTER_DOWN>},
    {"Resource.AddRegistryCheckpoint", change_checkpoint<CLCTL_ADD_REGISTRY_CHECKPOINT>},
    {"Resource.RemoveRegistryCheckpoint", change_checkpoint<CLCTL_DELETE_REGISTRY_CHECKPOINT>},
    {"Resource.AddCryptoCheckpoint", change_checkpoint<CLCTL_ADD_CRYPTO_CHECKPOINT>},
    {"Resource.RemoveCryptoCheckpoint", change_checkpoint<CLCTL_DELETE_CRYPTO_CHECKPOINT>},
    {"Resource.RenewAddress", [](MethodCall& call) { call.subject->handle().tell(CLCTL_IPADDRESS_RENEW_LEASE, {}); }},
    {"Resource.ReleaseAddress",
     [](MethodCall& call) { call.subject->handle().tell(CLCTL_IPADDRESS_RELEASE_LEASE, {}); }}};

}  // namespace

std::span<const MethodBody> control_methods() { return kControlMethods; }

}  // namespace clus::cim
