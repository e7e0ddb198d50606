// The exported functions that validate and store properties from a property list or a parameter block.
#include "resutils/block.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

Result<Properties> read_input(const void* list, DWORD cb, Error if_null = Error::InvalidData) {
  if (!list) return if_null;
  return property_list::read_property_list(bytes_at(list, cb));
}

// Returns whether some property in the list does not begin with CLUSPROP_SYNTAX_NAME.
bool has_name_of_wrong_syntax(std::string_view list) {
  const auto count = property_list::number_in(list.substr(0, sizeof(DWORD)));
  list.remove_prefix(sizeof(DWORD));
  for (std::uint64_t i = 0; i < count && list.size() >= sizeof(DWORD); ++i) {
    if (property_list::number_in(list.substr(0, sizeof(DWORD))) != CLUSPROP_SYNTAX_NAME) return true;
    if (!property_list::take_value_list(list)) break;
  }
  return false;
}

Status add_writes(std::vector<Write>& writes, const Properties& properties) {
  for (const auto& property : properties)
    if (const Status added = add_write(writes, property); !added) return added;
  return {};
}

// Converts private properties to registry writes. Backslashes in a property name select a subkey.
Result<std::vector<Write>> private_writes(const Result<Properties>& properties) {
  if (!properties) return properties.error();
  std::vector<Write> writes;
  if (const Status added = add_writes(writes, *properties); !added) return added.error();
  for (Write& write : writes) {
    const std::size_t cut = write.name.rfind('\\');
    if (cut == Text::npos) continue;
    if (write.name.front() == '\\' || write.name.back() == '\\' || write.name.find(CLUSAPI_TEXT("\\\\")) != Text::npos)
      return Error::BadPathname;
    write.subkey = write.name.substr(0, cut);
    write.name.erase(0, cut + 1);
  }
  return writes;
}

// Validates a property list against the table, stores the values under `key`, and updates the parameter block. `key`
// and `block` may be null. The block changes only on success.
Status set_from_list(HKEY key, const Item* table, bool allow_unknown, const Result<Properties>& properties, bool force,
                     BYTE* block) {
  if (!table) return kBadArguments;
  const auto settings = properties ? Table(table).settings_of(*properties, allow_unknown) : properties.error();
  if (!settings) return settings.error();
  std::vector<Write> writes;
  BlockChange change(block);
  for (const Setting& setting : *settings) {
    if (key) add_write(writes, *setting.item, setting.data);
    change.add(*setting.item, setting.data.empty() ? default_of(*setting.item) : setting.data);
  }
  const Status written = write_values(key, std::move(writes), force);
  if (written) change.apply();
  return written;
}

// Appends registry writes for the properties that the property table does not list. The listed properties are only
// validated.
Status add_unknown_writes(std::vector<Write>& writes, const Table& table, const Result<Properties>& properties) {
  const auto settings = properties ? table.settings_of(*properties, true) : properties.error();
  return settings ? add_writes(writes, table.unknown_of(*properties)) : settings.error();
}

}  // namespace

DWORD WINAPI ResUtilVerifyPropertyTable(PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID, BOOL bAllowUnknownProperties,
                                        PVOID pInPropertyList, DWORD cbInPropertyListSize, LPBYTE pOutParams) {
  return guard([&] {
    return set_from_list(nullptr, pPropertyTable, bAllowUnknownProperties != FALSE,
                         read_input(pInPropertyList, cbInPropertyListSize), false, pOutParams);
  });
}

DWORD WINAPI ResUtilSetPropertyTable(HKEY hkeyClusterKey, PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID Reserved,
                                     BOOL bAllowUnknownProperties, PVOID pInPropertyList, DWORD cbInPropertyListSize,
                                     LPBYTE pOutParams) {
  return ResUtilSetPropertyTableEx(hkeyClusterKey, pPropertyTable, Reserved, bAllowUnknownProperties, pInPropertyList,
                                   cbInPropertyListSize, FALSE, pOutParams);
}

DWORD WINAPI ResUtilSetPropertyTableEx(HKEY hkeyClusterKey, PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID,
                                       BOOL bAllowUnknownProperties, PVOID pInPropertyList, DWORD cbInPropertyListSize,
                                       BOOL bForceWrite, LPBYTE pOutParams) {
  return guard([&]() -> Status {
    if (!hkeyClusterKey) return kBadArguments;
    return set_from_list(hkeyClusterKey, pPropertyTable, bAllowUnknownProperties != FALSE,
                         read_input(pInPropertyList, cbInPropertyListSize), bForceWrite != FALSE, pOutParams);
  });
}

DWORD WINAPI ResUtilSetPropertyParameterBlock(HKEY hkeyClusterKey, PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                              PVOID Reserved, LPBYTE pInParams, PVOID pInPropertyList,
                                              DWORD cbInPropertyListSize, LPBYTE pOutParams) {
  return ResUtilSetPropertyParameterBlockEx(hkeyClusterKey, pPropertyTable, Reserved, pInParams, pInPropertyList,
                                            cbInPropertyListSize, FALSE, pOutParams);
}

DWORD WINAPI ResUtilSetPropertyParameterBlockEx(HKEY hkeyClusterKey, PRESUTIL_PROPERTY_ITEM pPropertyTable, PVOID,
                                                LPBYTE pInParams, PVOID pInPropertyList, DWORD cbInPropertyListSize,
                                                BOOL bForceWrite, LPBYTE pOutParams) {
  return guard([&]() -> Status {
    if (!hkeyClusterKey || !pPropertyTable || !pInParams) return kBadArguments;
    std::vector<Write> writes;
    BlockChange change(pOutParams);
    for (const Item& item : items_of(pPropertyTable)) {
      const std::string data = member_of(pInParams, item);
      add_write(writes, item, data);
      change.add(item, data);
    }
    Status done;
    if (pInPropertyList)
      done = add_unknown_writes(writes, Table(pPropertyTable), read_input(pInPropertyList, cbInPropertyListSize));
    if (done) done = write_values(hkeyClusterKey, std::move(writes), bForceWrite != FALSE);
    if (done) change.apply();
    return done;
  });
}

DWORD WINAPI ResUtilSetUnknownProperties(HKEY hkeyClusterKey, PRESUTIL_PROPERTY_ITEM pPropertyTable,
                                         PVOID pInPropertyList, DWORD cbInPropertyListSize) {
  return guard([&]() -> Status {
    if (!hkeyClusterKey || !pPropertyTable) return kBadArguments;
    auto properties = read_input(pInPropertyList, cbInPropertyListSize);
    if (!properties) return properties.error();
    std::vector<Write> writes;
    const Status added = add_writes(writes, Table(pPropertyTable).unknown_of(*std::move(properties)));
    return added ? write_values(hkeyClusterKey, std::move(writes), false) : added;
  });
}

DWORD WINAPI ResUtilVerifyPrivatePropertyList(PVOID pInPropertyList, DWORD cbInPropertyListSize) {
  return guard([&] { return private_writes(read_input(pInPropertyList, cbInPropertyListSize)).error(); });
}

DWORD WINAPI ResUtilSetPrivatePropertyList(HKEY hkeyClusterKey, PVOID pInPropertyList, DWORD cbInPropertyListSize) {
  return guard([&]() -> Status {
    if (!hkeyClusterKey) return kBadArguments;
    auto writes = private_writes(read_input(pInPropertyList, cbInPropertyListSize, Error::InsufficientBuffer));
    if (writes.error() == Error::InvalidData &&
        has_name_of_wrong_syntax(bytes_at(pInPropertyList, cbInPropertyListSize)))
      return Error::InvalidParameter;  // Microsoft documents this error for ResUtilSetPrivatePropertyList
    return writes ? write_values(hkeyClusterKey, *std::move(writes), false) : writes.error();
  });
}
