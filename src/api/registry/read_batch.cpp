// Batches of reads of the cluster registry: all of one moment.
#include <mutex>

#include "api/edge/guard.hpp"
#include "api/registry/key_object.hpp"
#include "api/edge/text_io.hpp"
#include "base/text.hpp"
#include "model/registry/limits.hpp"
#include "model/registry/read.hpp"

using namespace clus;
using namespace clus::api;
namespace registry = clus::model::registry;

namespace {

struct ReadBatchObject : Object {
  static constexpr Kind kKind = Kind::ReadBatch;
  explicit ReadBatchObject(std::shared_ptr<KeyObject> its_key) : Object(kKind), key(std::move(its_key)) {}

  const std::shared_ptr<KeyObject> key;
  Mutex mutex;
  std::vector<registry::ReadCommand> commands;
  std::size_t bytes = 0;      // of their paths and names
};

// The pointers that callers get live in it.
struct ReplyObject : Object {
  static constexpr Kind kKind = Kind::ReadBatchReply;
  struct Line {
    std::u16string subkey, name;
    Error error = Error::None;
    std::uint32_t type = 0;
    std::string data;
  };
  explicit ReplyObject(std::vector<Line> its_lines) : Object(kKind), lines(std::move(its_lines)) {}

  const std::vector<Line> lines;
  std::atomic<std::size_t> next{0};
};

Status close_read_batch(HREGREADBATCH hRegReadBatch, HREGREADBATCHREPLY* reply) {
  if (!reply) return Error::InvalidParameter;
  const auto batch = process().handles.remove<ReadBatchObject>(hRegReadBatch);
  if (!batch) return Error::InvalidHandle;
  if (const auto view = batch->key->cluster->look(); !view) return view.error();
  const std::lock_guard lock(batch->mutex);
  auto answers = registry::read_all(batch->key->model(), batch->key->key(), batch->commands);
  if (!answers) return answers.error();
  std::vector<ReplyObject::Line> lines;
  for (std::size_t i = 0; i < answers->size(); ++i) {
    const auto& command = batch->commands[i];
    auto& answer = (*answers)[i];
    ReplyObject::Line line{to_utf16(command.subkey), to_utf16(command.value), answer.error(), 0, {}};
    if (answer) {
      line.type = static_cast<std::uint32_t>(answer->type);
      line.data = std::move(answer->data);
    }
    lines.push_back(std::move(line));
  }
  const auto handle = open_handle<ReplyObject>(std::move(lines));
  if (!handle) return handle.error();
  *reply = static_cast<HREGREADBATCHREPLY>(*handle);
  return {};
}

}  // namespace

LONG WINAPI ClusterRegCreateReadBatch(HKEY hKey, HREGREADBATCH* phRegReadBatch) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!phRegReadBatch) return Error::InvalidParameter;
    const auto key = existing_key(hKey, KEY_QUERY_VALUE);
    if (!key) return key.error();
    const auto handle = open_handle<ReadBatchObject>(*key);
    if (!handle) return handle.error();
    *phRegReadBatch = static_cast<HREGREADBATCH>(*handle);
    return {};
  }));
}

LONG WINAPI ClusterRegReadBatchAddCommand(HREGREADBATCH hRegReadBatch, LPCWSTR wzSubkeyName, LPCWSTR wzValueName) {
  return static_cast<LONG>(guard([&]() -> Status {
    const auto batch = process().handles.find<ReadBatchObject>(hRegReadBatch);
    if (!batch) return Error::InvalidHandle;
    auto subkey = read_subkey(wzSubkeyName);
    if (!subkey) return subkey.error();
    auto value = read_value_name(wzValueName);
    if (!value) return value.error();
    const std::lock_guard lock(batch->mutex);
    const std::size_t bytes = batch->bytes + subkey->size() + value->size();
    if (const Status fits = registry::check_read_batch_size(batch->commands.size() + 1, bytes); !fits) return fits;
    batch->bytes = bytes;
    batch->commands.push_back({std::move(*subkey), std::move(*value)});
    return {};
  }));
}

LONG WINAPI ClusterRegCloseReadBatch(HREGREADBATCH hRegReadBatch, HREGREADBATCHREPLY* phRegReadBatchReply) {
  return static_cast<LONG>(guard([&] { return close_read_batch(hRegReadBatch, phRegReadBatchReply); }));
}

// The flag asks for reads that nothing interrupts: these never are.
LONG WINAPI ClusterRegCloseReadBatchEx(HREGREADBATCH hRegReadBatch, DWORD flags, HREGREADBATCHREPLY* phRegReadBatchReply) {
  return static_cast<LONG>(guard([&]() -> Status {
    if ((flags & ~static_cast<DWORD>(CLUSREG_DATABASE_ISOLATE_READ)) != 0) return Error::InvalidParameter;
    return close_read_batch(hRegReadBatch, phRegReadBatchReply);
  }));
}

LONG WINAPI ClusterRegReadBatchReplyNextCommand(HREGREADBATCHREPLY hRegReadBatchReply,
                                                CLUSTER_READ_BATCH_COMMAND* pBatchCommand) {
  return static_cast<LONG>(guard([&]() -> Status {
    if (!pBatchCommand) return Error::InvalidParameter;
    const auto reply = process().handles.find<ReplyObject>(hRegReadBatchReply);
    if (!reply) return Error::InvalidHandle;
    std::size_t at = reply->next;
    do {
      if (at == reply->lines.size()) return Error::NoMoreItems;
    } while (!reply->next.compare_exchange_weak(at, at + 1));
    const auto& line = reply->lines[at];
    const bool found = line.error == Error::None;
    pBatchCommand->Command = found ? CLUSREG_READ_VALUE : CLUSREG_READ_ERROR;
    pBatchCommand->dwOptions = found ? line.type : to_win32(line.error);
    pBatchCommand->wzSubkeyName = reinterpret_cast<LPCWSTR>(line.subkey.c_str());
    pBatchCommand->wzValueName = reinterpret_cast<LPCWSTR>(line.name.c_str());
    pBatchCommand->lpData = found ? reinterpret_cast<const BYTE*>(line.data.data()) : nullptr;
    pBatchCommand->cbData = static_cast<DWORD>(line.data.size());
    return {};
  }));
}

LONG WINAPI ClusterRegCloseReadBatchReply(HREGREADBATCHREPLY hRegReadBatchReply) {
  return static_cast<LONG>(guard([&]() -> Status {
    return process().handles.remove<ReplyObject>(hRegReadBatchReply) ? Error::None : Error::InvalidHandle;
  }));
}
