#pragma once
// What groups, resources, networks and the like are called. The name stands in the record of the object, and an index
// leads from it to the object.
#include <optional>
#include <string>

#include "model/catalog/object_kind.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Writes the key of an object. Ahead: as Transaction::write_ahead() does.
void write_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object);
void write_object_ahead(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const Record& object);

// The object below a holder that has this id, or else is called so, in any case.
std::optional<Record> find_object(Transaction& tx, const std::string& cluster_id, ObjectKind kind,
                                  const std::string& id_or_name);
Result<std::optional<Record>> find_object(Context context, const std::string& cluster_id, ObjectKind kind,
                                          const std::string& id_or_name);

// Whether an object below a holder, a new one or that of `own_id`, can be called so. InvalidName: as check_object_name()
// says. ObjectAlreadyExists: another one is, or has this id.
Status may_be_called(Transaction& tx, const std::string& cluster_id, ObjectKind kind, const std::string& name,
                     const std::string& own_id = {});

}  // namespace clus::model
