// Batches of changes of the cluster registry.
#include <mutex>
#include <optional>

#include "api/edge/enumeration.hpp"
#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "api/edge/text_io.hpp"
#include "model/registry/limits.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;
using registry::Command;

namespace {

static_assert(static_cast<int>(Command::SetValue) == CLUSREG_SET_VALUE);
static_assert(static_cast<int>(Command::CreateKey) == CLUSREG_CREATE_KEY);
static_assert(static_cast<int>(Command::DeleteKey) == CLUSREG_DELETE_KEY);
static_assert(static_cast<int>(Command::DeleteValue) == CLUSREG_DELETE_VALUE);
static_assert(static_cast<int>(Command::ValueDeleted) == CLUSREG_VALUE_DELETED);
static_assert(static_cast<int>(Command::ReadValue) == CLUSREG_READ_VALUE);
static_assert(static_cast<int>(Command::ReadError) == CLUSREG_READ_ERROR);
static_assert(static_cast<int>(Command::ValueExists) == CLUSREG_CONDITION_EXISTS);
static_assert(static_cast<int>(Command::ValueNotExists) == CLUSREG_CONDITION_NOT_EXISTS);
static_assert(static_cast<int>(Command::IsEqual) == CLUSREG_CONDITION_IS_EQUAL);
static_assert(static_cast<int>(Command::IsNotEqual) == CLUSREG_CONDITION_IS_NOT_EQUAL);
static_assert(static_cast<int>(Command::IsGreater) == CLUSREG_CONDITION_IS_GREATER_THAN);
static_assert(static_cast<int>(Command::IsLess) == CLUSREG_CONDITION_IS_LESS_THAN);
static_assert(static_cast<int>(Command::KeyExists) == CLUSREG_CONDITION_KEY_EXISTS);
static_assert(static_cast<int>(Command::KeyNotExists) == CLUSREG_CONDITION_KEY_NOT_EXISTS);

struct BatchObject : Object {
  static constexpr Kind kKind = Kind::Batch;
  explicit BatchObject(std::shared_ptr<KeyObject> its_key) : Object(kKind), key(std::move(its_key)) {}

  const std::shared_ptr<KeyObject> key;
  Mutex mutex;
  std::vector<registry::BatchCommand> commands;
  std::size_t bytes = 0;
  bool has_key = true;            // not after DeleteKey
};

std::optional<Command> read_command(const CLUSTER_REG_COMMAND& given) {
  const std::uint32_t number = number_of(given);
  const bool known = (number >= CLUSREG_SET_VALUE && number <= CLUSREG_DELETE_VALUE) ||
                     (number >= CLUSREG_CONDITION_EXISTS && number <= CLUSREG_CONDITION_KEY_NOT_EXISTS);
  return known ? std::optional(static_cast<Command>(number)) : std::nullopt;
}

bool has_data(Command command) {
  return command == Command::SetValue || (command >= Command::IsEqual && command <= Command::IsLess);
}

bool names_key(Command command) {
  return command == Command::CreateKey || command == Command::DeleteKey || command >= Command::KeyExists;
}

Status add_command(BatchObject& batch, registry::BatchCommand command) {
  const std::lock_guard lock(batch.mutex);
  const std::size_t bytes = batch.bytes + command.name.size() + command.data.size();
  if (const Status fits = registry::check_batch_size(batch.commands.size() + 1, bytes); !fits) return fits;
  switch (command.command) {
    case Command::CreateKey: batch.has_key = true; break;
    case Command::DeleteKey: batch.has_key = false; break;
    case Command::SetValue:
    case Command::DeleteValue:
      if (!batch.has_key) return Error::InvalidParameter;
      break;
    default: break;
  }
  batch.bytes = bytes;
  batch.commands.push_back(std::move(command));
  return {};
}

// The handle is gone whatever comes of it.
Status close_batch(HREGBATCH hRegBatch, bool commit, int& failed) {
  const auto batch = process().handles.remove<BatchObject>(hRegBatch);
  if (!batch) return Error::InvalidHandle;
  if (!commit) return {};
  if (const auto view = batch->key->cluster->look(); !view) return view.error();
  const std::lock_guard lock(batch->mutex);
  if (batch->commands.empty()) return {};
  return registry::commit_batch(batch->key->model(), batch->key->key(), batch->commands, failed);
}

// Whatever goes wrong, the caller learns which command was to blame, or that it was none.
template <class Body>
LONG guard_batch(INT* failed_command, Body&& body) {
  int failed = -1;
  const DWORD error = guard([&] { return body(failed); });
  if (error != ERROR_SUCCESS && failed_command) *failed_command = failed;
  return static_cast<LONG>(error);
}

}  // namespace

LONG WINAPI ClusterRegCreateBatch(HKEY hKey, HREGBATCH* pHREGBATCH) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!hKey || !pHREGBATCH) return Error::InvalidParameter;
    const auto key = existing_key(hKey, KEY_SET_VALUE | KEY_CREATE_SUB_KEY);
    if (!key) return key.error();
    const auto handle = open_handle<BatchObject>(*key);
    if (!handle) return handle.error();
    *pHREGBATCH = static_cast<HREGBATCH>(*handle);
    return {};
  }));
}

LONG WINAPI ClusterRegBatchAddCommand(HREGBATCH hRegBatch, CLUSTER_REG_COMMAND dwCommand, LPCWSTR wzName, DWORD dwOptions,
                                      VOID const* lpData, DWORD cbData) {
  return static_cast<LONG>(guard([&]() -> Status {
    const auto batch = process().handles.find<BatchObject>(hRegBatch);
    if (!batch) return Error::InvalidHandle;
    const auto known = read_command(dwCommand);
    if (!known) return Error::InvalidFunction;
    auto name = names_key(*known) ? read_subkey(wzName) : read_value_name(wzName);
    if (!name) return name.error();
    registry::BatchCommand command{*known, std::move(*name), 0, {}};
    if (has_data(command.command)) {
      if (!lpData && cbData != 0) return Error::InvalidParameter;
      if (const Status fits = registry::check_data(cbData); !fits) return fits;
      command.type = dwOptions;
      command.data.assign(static_cast<const char*>(lpData), cbData);
    }
    return add_command(*batch, std::move(command));
  }));
}

LONG WINAPI ClusterRegCloseBatch(HREGBATCH hRegBatch, BOOL bCommit, INT* failedCommandNumber) {
  return guard_batch(failedCommandNumber, [&](int& failed) { return close_batch(hRegBatch, bCommit != FALSE, failed); });
}

// The flag asks that every node has written it at the return: what is committed always has been.
LONG WINAPI ClusterRegCloseBatchEx(HREGBATCH hRegBatch, DWORD flags, INT* failedCommandNumber) {
  return guard_batch(failedCommandNumber, [&](int& failed) -> Status {
    if ((flags & ~static_cast<DWORD>(CLUSREG_DATABASE_SYNC_WRITE_TO_ALL_NODES)) != 0) return Error::InvalidParameter;
    return close_batch(hRegBatch, true, failed);
  });
}
