#include "cim/provider/objects.hpp"

#include <algorithm>

#include "cim/provider/properties.hpp"
#include "cim/provider/storage.hpp"

namespace clus::cim {
namespace {

using property_list::number_in;

struct ObjectClass {
  CLUSTER_CONTROL_OBJECT kind;
  std::string_view name;
  DWORD listed_as = 0;
};

constexpr ObjectClass kObjectClasses[] = {
    {CLUS_OBJECT_CLUSTER, "MSCluster_Cluster"},
    {CLUS_OBJECT_NODE, "MSCluster_Node", CLUSTER_ENUM_NODE},
    {CLUS_OBJECT_GROUP, "MSCluster_ResourceGroup"},
    {CLUS_OBJECT_RESOURCE, "MSCluster_Resource", CLUSTER_ENUM_RESOURCE},
    {CLUS_OBJECT_RESOURCE_TYPE, "MSCluster_ResourceType", CLUSTER_ENUM_RESTYPE},
    {CLUS_OBJECT_NETWORK, "MSCluster_Network", CLUSTER_ENUM_NETWORK},
    {CLUS_OBJECT_NETINTERFACE, "MSCluster_NetworkInterface", CLUSTER_ENUM_NETINTERFACE},
    {CLUS_OBJECT_GROUPSET, "MSCluster_GroupSet"},
    {CLUS_OBJECT_AFFINITYRULE, "MSCluster_AffinityRule"}};

const ObjectClass& object_class(CLUSTER_CONTROL_OBJECT kind) {
  return *std::ranges::find(kObjectClasses, kind, &ObjectClass::kind);
}

Value checked_state(int state) {
  if (state == -1) client::raise(client::error_of_call(GetLastError()));
  return std::int64_t{state};
}

struct Quorum {
  explicit Quorum(Connection& connection) {
    std::tie(resource, path) = read_two_texts([&](WCHAR* name, DWORD* cch_name, WCHAR* device, DWORD* cch_device) {
      return GetClusterQuorumResource(connection.raw(), name, cch_name, device, cch_device, &log_size);
    });
  }

  std::string resource, path;
  DWORD log_size = 0;
};

class ObjectSubject : public Subject {
 public:
  ObjectSubject(Connection& to, CLUSTER_CONTROL_OBJECT kind, std::string its_name, std::string id)
      : Subject(to, class_named(object_class(kind).name), std::move(its_name)), kind_(kind), id_(std::move(id)) {}

  const Handle& handle() override {
    if (kind_ == CLUS_OBJECT_CLUSTER) return connection.cluster();
    if (!handle_) handle_ = connection.open(kind_, id_.empty() ? name : id_);
    return *handle_;
  }

  Value common(const std::string& property) override {
    if (!common_) {
      auto [writable, read_only] = read_common();
      common_.emplace(std::move(writable), std::move(read_only));
    }
    return common_->get(property);
  }

  void close() override {
    handle_.reset();
    common_.reset();
  }

 protected:
  Value own(std::string_view member) override {
    if (member == "Name") return name;
    if (member == "Id") return id_.empty() ? handle().ask_text(CLCTL_GET_ID) : id_;
    if (member == "Flags") return flags();
    if (member == "IsCore" || member == "CoreResource") return (flags() & CLUS_FLAG_CORE) != 0;
    if (member == "Characteristics") return number_of_type(CLCTL_GET_CHARACTERISTICS, 0);
    if (member == "PrivateProperties") return private_properties();
    throw std::logic_error("Nothing reads " + type->name + '.' + std::string(member));
  }

  virtual std::pair<std::string, std::string> read_common() {
    return {handle().ask(CLCTL_GET_COMMON_PROPERTIES), handle().ask(CLCTL_GET_RO_COMMON_PROPERTIES)};
  }

  virtual std::string resource_type() { return {}; }

  const std::optional<std::string>& answer_of_type(DWORD function) {
    const std::pair key(type->name + '/' + resource_type(), function);
    auto& answers = connection.answers_of_types;
    if (const auto found = answers.find(key); found != answers.end()) return found->second;
    return answers.emplace(key, handle().try_ask(function)).first->second;
  }

  Value number_of_type(DWORD function, std::size_t offset) {
    const auto& answer = answer_of_type(function);
    return answer && answer->size() >= offset + sizeof(DWORD) ? number_in(answer->substr(offset, sizeof(DWORD)))
                                                              : Value();
  }

  const CLUSTER_CONTROL_OBJECT kind_;
  std::optional<std::uint64_t> flags_;

 private:
  std::uint64_t flags() {
    if (!flags_) flags_ = number_in(handle().ask(CLCTL_GET_FLAGS));
    return *flags_;
  }

  // Reads the object's private properties into the embedded WMI object PrivateProperties.
  Value private_properties() {
    std::string suffix = resource_type();
    // Skip a group without a Parameters key, the usual case: this check takes one API call instead of three.
    const bool has_none = kind_ == CLUS_OBJECT_GROUP && !id_.empty() &&
                          !open_key(connection.registry(), "Groups\\" + id_ + "\\Parameters");
    const auto writable = has_none ? std::nullopt : handle().try_ask(CLCTL_GET_PRIVATE_PROPERTIES);
    const auto read_only = suffix.empty() ? std::nullopt : handle().try_ask(CLCTL_GET_RO_PRIVATE_PROPERTIES);
    std::ranges::replace(suffix, ' ', '_');
    const std::string prefix = "MSCluster_Property" + type->name.substr(type->name.find('_')) + '_';
    return share(Properties(writable.value_or(""), read_only.value_or(""))
                     .as_object(prefix + (suffix.empty() ? "PrivateProperties" : suffix)));
  }

  const std::string id_;
  std::optional<Handle> handle_;
  std::optional<Properties> common_;
};

class ClusterSubject final : public ObjectSubject {
  using ObjectSubject::ObjectSubject;

  Value own(std::string_view member) override {
    if (member == "Fqdn") return handle().ask_text(CLCTL_GET_FQDN);
    if (member == "QuorumPath") return quorum().path;
    if (member == "QuorumLogFileSize") return unsigned_value(quorum().log_size);
    if (member == "QuorumType") return quorum_type().first;
    if (member == "QuorumTypeValue") return quorum_type().second;
    if (member == "Security_Descriptor") return common("Security Descriptor");
    return ObjectSubject::own(member);
  }

  const Quorum& quorum() { return quorum_ ? *quorum_ : quorum_.emplace(connection); }

  std::pair<std::string, std::uint64_t> quorum_type() {
    if (quorum().log_size == CLUS_LEGACY_QUORUM) return {"No Majority: Disk Only", 4};
    if (quorum().resource.empty()) return {"Node Majority", 1};
    const std::string witness = object_named(connection, CLUS_OBJECT_RESOURCE, quorum().resource)->text("Type");
    if (witness == "File Share Witness") return {"Node and File Share Majority", 2};
    if (witness == "Cloud Witness") return {"Node and Cloud Majority", 2};
    return {"Node and Disk Majority", 3};
  }

  std::optional<Quorum> quorum_;
};

// A WMI instance for a node, a network or a network interface.
class TopologySubject final : public ObjectSubject {
  using ObjectSubject::ObjectSubject;

  Value own(std::string_view member) override {
    if (member == "UniqueID") return common("NodeInstanceID");
    if (member == "DeviceID") return name;
    if (member == "SystemName") return handle().ask_text(CLCTL_GET_NODE);
    if (member != "State") return ObjectSubject::own(member);
    if (kind_ == CLUS_OBJECT_NODE) return checked_state(GetClusterNodeState(handle().as<HNODE>()));
    if (kind_ == CLUS_OBJECT_NETWORK) return checked_state(GetClusterNetworkState(handle().as<HNETWORK>()));
    return checked_state(GetClusterNetInterfaceState(handle().as<HNETINTERFACE>()));
  }
};

// A WMI instance for a group set or an affinity rule.
class PlacementSubject final : public ObjectSubject {
  using ObjectSubject::ObjectSubject;

  Value own(std::string_view member) override {
    if (member == "GroupNames" || member == "Groups") return decode_texts(handle().ask(CLCTL_GROUPSET_GET_GROUPS));
    if (member == "ProviderNames") return decode_texts(handle().ask(CLCTL_GROUPSET_GET_PROVIDER_GROUPSETS));
    if (member == "StartupDelayTrigger") return common("StartupSetting");
    if (member == "ClusterNodeObjectReturnedFrom") return connection.server();
    return ObjectSubject::own(member);
  }
};

class GroupSubject final : public ObjectSubject {
 public:
  using ObjectSubject::ObjectSubject;

  GroupSubject(Connection& to, const CLUSTER_GROUP_ENUM_ITEM& item)
      : ObjectSubject(to, CLUS_OBJECT_GROUP, narrow(item.lpszName), narrow(item.lpszId)),
        place_(std::in_place, item.state, narrow(item.lpszOwnerNode)),
        writable_(static_cast<const char*>(item.pProperties), item.cbProperties),
        read_only_(static_cast<const char*>(item.pRoProperties), item.cbRoProperties) {
    flags_ = item.dwFlags;
  }

 private:
  std::pair<std::string, std::string> read_common() override {
    if (writable_.empty()) return ObjectSubject::read_common();
    return {std::exchange(writable_, {}), std::move(read_only_)};
  }

  Value own(std::string_view member) override {
    if (member != "State" && member != "OwnerNode") return ObjectSubject::own(member);
    if (!place_) place_ = group_state(handle());
    return member == "State" ? unsigned_value(place_->first) : place_->second;
  }

  std::optional<std::pair<DWORD, std::string>> place_;
  std::string writable_, read_only_;  // the group's common property lists, as ClusterGroupEnumEx returned them
};

// A WMI instance for a resource type. Also the base of ResourceSubject, because resources repeat their type's
// properties.
class TypeSubject : public ObjectSubject {
 protected:
  using ObjectSubject::ObjectSubject;

  std::string resource_type() override { return name; }

  Value own(std::string_view member) override {
    if (member == "DisplayName") return common("Name");
    if (member == "QuorumCapable") return has(CLUS_CHAR_QUORUM);
    if (member == "LocalQuorumCapable") return has(CLUS_CHAR_LOCAL_QUORUM);
    if (member == "DeleteRequiresAllNodes") return has(CLUS_CHAR_DELETE_REQUIRES_ALL_NODES);
    if (member == "ResourceClass") return number_of_type(CLCTL_GET_CLASS_INFO, 0);
    if (member == "Subclass") return number_of_type(CLCTL_GET_CLASS_INFO, sizeof(DWORD));
    if (member.starts_with("RequiredDependency")) return required_dependencies(member.ends_with("Classes"));
    return ObjectSubject::own(member);
  }

 private:
  Value has(DWORD characteristic) {
    const Value all = number_of_type(CLCTL_GET_CHARACTERISTICS, 0);
    return is_null(all) ? all : (std::get<std::uint64_t>(all) & characteristic) != 0;
  }

  Value required_dependencies(bool wants_classes) {
    const auto& answer = answer_of_type(CLCTL_GET_REQUIRED_DEPENDENCIES);
    if (!answer) return {};
    Numbers classes;
    Texts types;
    for (const auto& each : decode_values(*answer)) {
      if (each.syntax == property_list::syntax::kClass)
        classes.push_back(static_cast<std::uint32_t>(number_in(each.data)));
      else
        types.push_back(decode_text(each.data));
    }
    if (!wants_classes) return types;
    return classes.empty() ? Value() : classes;  // Windows Server 2012 returns null, not an empty array
  }
};

class ResourceSubject final : public TypeSubject {
  using TypeSubject::TypeSubject;

  std::string resource_type() override { return std::get<std::string>(common("Type")); }

  Value own(std::string_view member) override {
    if (member == "IsClusterSharedVolume") return is_shared_volume(*this);
    if (member == "RegistryCheckpoints") return try_ask_texts(handle(), CLCTL_GET_REGISTRY_CHECKPOINTS);
    if (member == "CryptoCheckpoints") return try_ask_texts(handle(), CLCTL_GET_CRYPTO_CHECKPOINTS);
    if (member != "State" && !member.starts_with("Owner")) return TypeSubject::own(member);
    if (state_ == ClusterResourceStateUnknown)
      std::tie(node_, group_) =
          read_two_texts([&](WCHAR* node, DWORD* cch_node, WCHAR* group, DWORD* cch_group) -> DWORD {
            state_ = GetClusterResourceState(handle().as<HRESOURCE>(), node, cch_node, group, cch_group);
            return state_ == ClusterResourceStateUnknown ? GetLastError() : ERROR_SUCCESS;
          });
    return member == "State" ? checked_state(state_) : member == "OwnerNode" ? node_ : group_;
  }

  CLUSTER_RESOURCE_STATE state_ = ClusterResourceStateUnknown;
  std::string node_, group_;
};

// Creates the WMI instance for a cluster object. Nodes and resource types ignore `id`, and are opened by name.
SubjectPtr make_object(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const std::string& name,
                       const std::string& id) {
  switch (kind) {
    case CLUS_OBJECT_CLUSTER:
      return std::make_shared<ClusterSubject>(connection, kind, name, id);
    case CLUS_OBJECT_GROUP:
      return std::make_shared<GroupSubject>(connection, kind, name, id);
    case CLUS_OBJECT_RESOURCE:
      return std::make_shared<ResourceSubject>(connection, kind, name, id);
    case CLUS_OBJECT_RESOURCE_TYPE:
      return std::make_shared<TypeSubject>(connection, kind, name, "");
    case CLUS_OBJECT_GROUPSET:
    case CLUS_OBJECT_AFFINITYRULE:
      return std::make_shared<PlacementSubject>(connection, kind, name, id);
    default:
      return std::make_shared<TopologySubject>(connection, kind, name, kind == CLUS_OBJECT_NODE ? "" : id);
  }
}

Subjects list_groups(Connection& connection) {
  constexpr WCHAR kAll[] = {'*', 0, 0};
  const auto list =
      owned(ClusterGroupOpenEnumEx(connection.raw(), kAll, sizeof kAll, kAll, sizeof kAll, 0), ClusterGroupCloseEnumEx);
  Subjects groups;
  read_items(
      [&](DWORD index, void* item, DWORD* cb) {
        return ClusterGroupEnumEx(list.get(), index, static_cast<CLUSTER_GROUP_ENUM_ITEM*>(item), cb);
      },
      [&](const void* item) {
        groups.push_back(
            std::make_shared<GroupSubject>(connection, *static_cast<const CLUSTER_GROUP_ENUM_ITEM*>(item)));
      });
  return groups;
}

Subjects list_objects(Connection& connection, CLUSTER_CONTROL_OBJECT kind) {
  if (kind == CLUS_OBJECT_CLUSTER) return {object_named(connection, kind, connection.cluster_name())};
  if (kind == CLUS_OBJECT_GROUP) return list_groups(connection);
  if (kind == CLUS_OBJECT_AFFINITYRULE)
    return objects_named(connection, kind, decode_texts(connection.cluster().ask(CLCTL_ENUM_AFFINITY_RULE_NAMES)));
  if (kind == CLUS_OBJECT_GROUPSET) {
    const auto list = owned(ClusterGroupSetOpenEnum(connection.raw()), ClusterGroupSetCloseEnum);
    return objects_named(connection, kind, read_names(std::bind_front(ClusterGroupSetEnum, list.get())));
  }
  Subjects objects;
  for (const auto& [id, name] : connection.list(object_class(kind).listed_as))
    objects.push_back(make_object(connection, kind, name, id));
  return objects;
}

}  // namespace

std::optional<CLUSTER_CONTROL_OBJECT> kind_of(const Class& type) {
  for (const ObjectClass& each : kObjectClasses)
    if (each.name == type.name) return each.kind;
  return std::nullopt;
}

SubjectPtr object_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const std::string& name) {
  return make_object(connection, kind, name, {});
}

Subjects objects_named(Connection& connection, CLUSTER_CONTROL_OBJECT kind, const Texts& names) {
  Subjects objects;
  for (const std::string& name : names)
    if (!name.empty()) objects.push_back(object_named(connection, kind, name));
  return objects;
}

Subjects all_objects(Connection& connection, CLUSTER_CONTROL_OBJECT kind) {
  return by_name(list_objects(connection, kind));
}

Subjects witness_of(Connection& connection) {
  return objects_named(connection, CLUS_OBJECT_RESOURCE, {Quorum(connection).resource});
}

}  // namespace clus::cim
