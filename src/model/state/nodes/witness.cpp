#include "model/state/nodes/witness.hpp"

#include "model/catalog/standard_types.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

using quorum_key::kDevicePath;
using quorum_key::kResource;
using quorum_key::kType;

constexpr char kWitnessStopped[] = "WitnessStopped";

}  // namespace

bool can_be_witness(std::string_view type_name) {
  const StandardType* type = find_standard_type(type_name);
  return type && (type->characteristics & characteristic::kQuorum) != 0;
}

bool has_drive(std::string_view path) { return path.size() >= 2 && path[1] == ':'; }

void follow_drive_letter(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, char letter) {
  if (!is_witness(tx, cluster_id, disk_id)) return;
  const std::string key = keys::reg(cluster_id, quorum_key::kPath);
  auto choice = tx.read(key);
  const std::string path = choice ? choice->text(kDevicePath) : std::string();
  if (!has_drive(path)) return;
  choice->set_text(kDevicePath, letter == 0 ? path.substr(2) : std::string(1, letter) + path.substr(1));
  tx.write(key, *choice);
}

std::string witness_of(Transaction& tx, const std::string& cluster_id) {
  const auto choice = tx.read(keys::reg(cluster_id, quorum_key::kPath));
  const std::string id = choice ? choice->text(kResource) : std::string();
  if (id.empty() || id.find('\\') != std::string::npos ||
      choice->number(kType, quorum_type::kHybrid) == quorum_type::kNodeMajority)
    return {};
  const auto resource = tx.read(keys::reg_resource(cluster_id, id));
  return resource && can_be_witness(resource->text("Type")) ? resource->name : std::string();
}

bool is_witness(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  return witness_of(tx, cluster_id) == resource_id;
}

bool is_stopped_witness(const Record& row) {
  return row.number(kWitnessStopped) != 0 && row.number(value::kWanted) == 0;
}

void put_stopped_witness(Record& row, bool is_stopped) { put_number(row, kWitnessStopped, is_stopped ? 1 : 0); }

void want_witness(Transaction& tx, const std::string& cluster_id, const std::string& witness_id) {
  const std::string key = keys::run_resource(cluster_id, witness_id);
  if (auto row = tx.read(key); row && row->number(value::kWanted) == 0) {
    row->set_number(value::kWanted, 1);
    put_stopped_witness(*row, false);
    tx.write(key, *row);
  }
  set_persistent_state(tx, keys::reg_resource(cluster_id, witness_id), true);
}

}  // namespace clus::model
