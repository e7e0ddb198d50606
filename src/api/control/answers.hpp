#pragma once
// The answers to control codes, by the files they are in; the table of codes, in codes.cpp, says which code is answered by
// which. Each is given a request whose object may be gone by now.
#include <cstring>

#include "api/control/control.hpp"
#include "model/ground/keys.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::api {

struct Request {
  const ControlTarget& target;
  std::string_view input;
  std::size_t output_cb = 0;  // size of the caller's buffer, by which a few codes choose their answer

  model::Context context() const { return target.cluster.model(); }
  const std::string& cluster_id() const { return target.cluster.id(); }
  Result<std::shared_ptr<const model::Disks>> disks() const { return target.cluster.views->disks(context()); }
  const std::string& id() const { return target.object.id; }

  // What the store has at a key of it (model/keys.hpp) now; the registry's key of the object; that of its private properties, which
  // may be missing.
  Result<std::optional<model::Record>> record(const std::string& store_key) const;
  Result<model::Record> key() const;
  Result<model::Record> parameters() const;

  // The input as a structure. InvalidParameter: it is too short.
  template <class T>
  Result<T> as() const {
    if (input.size() < sizeof(T)) return Error::InvalidParameter;
    T data;
    std::memcpy(&data, input.data(), sizeof data);
    return data;
  }

  // The input as a text, which ends where it ends or with its terminator. InvalidParameter: there is none; InvalidName: it is no
  // UTF-16.
  Result<std::string> text() const;

  // The input as a property list that says something once each. InvalidData: a property has not one value; and as
  // model::read_property_list() says.
  Result<model::Record> list() const;
};
using Bytes = Result<std::string>;

inline Bytes done(const Status& status) { return status ? Bytes(std::string()) : status.error(); }

template <class T>
std::string bytes_of(const T& data) {
  return std::string(reinterpret_cast<const char*>(&data), sizeof data);
}

// Texts one behind the other, and a terminator more.
std::string text_list(const std::vector<std::string>& texts);

// ---- objects.cpp: what objects are --------------------------------------------------------------------------
Bytes nothing(const Request& request);
Bytes object_name(const Request& request);
Bytes object_id(const Request& request);
Bytes type_name(const Request& request);
Bytes upgrade_dll(const Request& request);
Bytes characteristics(const Request& request);
Bytes object_flags(const Request& request);
Bytes class_info(const Request& request);
Bytes required_dependencies(const Request& request);
Bytes arbitration_timeout(const Request& request);
Bytes node_of_interface(const Request& request);
Bytes network_of_interface(const Request& request);
Bytes related_resources(const Request& request);
Bytes is_not(const Request& request);
Bytes no_texts(const Request& request);

// ---- properties.cpp -----------------------------------------------------------------------------------------
Bytes common_names(const Request& request);
Bytes common_list(const Request& request);
Bytes fixed_common_list(const Request& request);
Bytes set_common(const Request& request);
Bytes check_common(const Request& request);
Bytes common_formats(const Request& request);
Bytes settable_common_formats(const Request& request);
Bytes private_names(const Request& request);
Bytes private_list(const Request& request);
Bytes fixed_private_list(const Request& request);
Bytes set_private(const Request& request);
Bytes check_private(const Request& request);
Bytes private_formats(const Request& request);
Bytes common_formats_of_resources(const Request& request);
Bytes private_formats_of_resources(const Request& request);

// ---- history.cpp: what has happened to groups and resources --------------------------------------------------
Bytes failures_of_group(const Request& request);
Bytes failures_of_resource(const Request& request);
Bytes last_move_time(const Request& request);
Bytes state_change_time(const Request& request);
Bytes group_state_change_time(const Request& request);
Bytes outcome_of_start(const Request& request);

// ---- disks.cpp: of resources of type Physical Disk, and of that type; of others InvalidFunction --------------
Bytes disk_info(const Request& request);
Bytes disk_info_ex(const Request& request);
Bytes disk_info_ex2(const Request& request);
Bytes disk_number(const Request& request);
Bytes disk_id(const Request& request);
Bytes is_clusterable(const Request& request);
Bytes release_ownership(const Request& request);
Bytes dirty_volumes(const Request& request);
Bytes is_path_valid(const Request& request);
Bytes mount_points(const Request& request);
Bytes set_drive_letter(const Request& request);
Bytes query_maintenance(const Request& request);
Bytes set_maintenance(const Request& request);
Bytes available_disks(const Request& request);
Bytes available_disks_ex(const Request& request);
Bytes available_disks_by_pool(const Request& request);
Bytes free_drive_letters(const Request& request);
Bytes remap_drive_letter(const Request& request);
Bytes disk_id_of_path(const Request& request);
Bytes resource_of_path(const Request& request);
Bytes is_on_shared_volume(const Request& request);
Bytes set_storage_spaces_direct(const Request& request);  // of the cluster

// ---- shared_volumes.cpp: of disks that are none InvalidFunction ----------------------------------------------
Bytes is_shared_volume(const Request& request);
Bytes shared_volume_info(const Request& request);
Bytes shared_volume_names(const Request& request);
Bytes set_volume_maintenance(const Request& request);
Bytes redirect_volume(const Request& request);
Bytes end_redirection(const Request& request);
Bytes set_backup_mode(const Request& request);
Bytes rename_volume(const Request& request);
Bytes shared_volume_id(const Request& request);

// ---- checkpoints.cpp ----------------------------------------------------------------------------------------
Bytes add_registry_checkpoint(const Request& request);
Bytes delete_registry_checkpoint(const Request& request);
Bytes registry_checkpoints(const Request& request);
Bytes add_crypto_checkpoint(const Request& request);
Bytes delete_crypto_checkpoint(const Request& request);
Bytes crypto_checkpoints(const Request& request);

// ---- names.cpp: names and addresses in the network, and paths -------------------------------------------------
Bytes network_name(const Request& request);
Bytes dns_name(const Request& request);
Bytes full_name(const Request& request);
Bytes need_domain(const Request& request);
Bytes need_dns(const Request& request);
Bytes reset_account(const Request& request);
Bytes check_account(const Request& request);
Bytes check_unit_permissions(const Request& request);
Bytes directory_state(const Request& request);
Bytes credentials_updated(const Request& request);
Bytes renew_lease(const Request& request);
Bytes release_lease(const Request& request);
Bytes check_network_name(const Request& request);
Bytes check_path(const Request& request);
Bytes check_directory(const Request& request);

// BadPathname: no path looks like that.
Status check_path_text(std::string_view path);

// ---- cloud_witness.cpp --------------------------------------------------------------------------------------
Bytes check_cloud_credentials(const Request& request);
Bytes update_cloud_token(const Request& request);

// ---- cluster.cpp: of clusters and nodes; account.cpp ---------------------------------------------------------
Bytes service_account(const Request& request);
Bytes set_account_access(const Request& request);
Bytes check_voter_evict(const Request& request);
Bytes check_voter_down(const Request& request);
Bytes shut_down(const Request& request);
Bytes operating_system(const Request& request);
Bytes upgrade_version(const Request& request);
Bytes is_ready_for_upgrade(const Request& request);
Bytes nodes_in_fault_domain(const Request& request);

// ---- groups.cpp: groups in sets and rules, and whom they wait for ---------------------------------------------
Bytes groups_of_set(const Request& request);
Bytes groups_of_rule(const Request& request);
Bytes rule_names(const Request& request);
Bytes provider_groups(const Request& request);
Bytes provider_sets(const Request& request);
Bytes set_epoch(const Request& request);

}  // namespace clus::api
