#include "host/program/dll.hpp"

#include <algorithm>
#include <cstring>

#include "base/cause.hpp"
#include "base/error_names.hpp"
#include "base/text.hpp"
#include "clusapi/testing.h"
#include "host/program/callbacks.hpp"
#include "host/program/system.hpp"

namespace clus::host {
namespace {

using callbacks::Within;

// Converts a UTF-8 string to an LPCWSTR argument. An empty string becomes null.
class Wide {
 public:
  explicit Wide(const std::string& text) : text_(to_utf16(text)) {}
  LPCWSTR get() const { return text_.empty() ? nullptr : reinterpret_cast<LPCWSTR>(text_.c_str()); }

 private:
  std::u16string text_;
};

// A buffer to pass to the DLL, aligned for any structure. Guard bytes at the end absorb and detect small overruns.
class Buffer {
 public:
  Buffer(std::string_view bytes, std::size_t size) : size_(size), bytes_(size + kFenceBytes) {
    std::copy(bytes.begin(), bytes.end(), bytes_.begin());
    std::fill_n(bytes_.data() + size, kFenceBytes, kFence);
  }
  explicit Buffer(std::string_view bytes) : Buffer(bytes, bytes.size()) {}

  BYTE* data() { return size_ == 0 ? nullptr : bytes_.data(); }
  DWORD size() const { return static_cast<DWORD>(size_); }
  std::string first(std::size_t count) const { return {bytes_.data(), bytes_.data() + std::min(count, size_)}; }
  bool is_overrun() const {
    return std::any_of(bytes_.data() + size_, bytes_.data() + bytes_.size(), [](BYTE each) { return each != kFence; });
  }

 private:
  static constexpr std::size_t kFenceBytes = 256;
  static constexpr BYTE kFence = 0xFD;
  std::size_t size_;
  std::vector<BYTE> bytes_;
};

Answer api_failure(const std::string& what, DWORD error) {
  char16_t words[1001] = {};
  DWORD length = 1001;
  ClusapiGetErrorCause(reinterpret_cast<LPWSTR>(words), &length);
  const std::string cause = to_utf8(words).value_or("");
  return {from_win32(error),
          what + ": " + error_in_words(from_win32(error)) + "." + (cause.empty() ? "" : " " + cause)};
}

// Opens the cluster even if its network name is offline, which OpenCluster would otherwise refuse. Resources must be
// able to open at that time.
HCLUSTER open_directly(const std::string& cluster_name) {
  HCLUSTEST session = nullptr;
  if (ClusapiTestOpen(1, nullptr, nullptr, &session) == ERROR_SUCCESS)
    ClusapiTestRequest(session, nullptr, "connect directly", nullptr, nullptr);
  const HCLUSTER cluster = OpenCluster(Wide(cluster_name).get());
  if (session) ClusapiTestClose(session);
  return cluster;
}

// Opens a resource's registry key, and creates the Parameters subkey that DLLs expect if it is missing.
Answer open_key(const std::string& cluster_name, const std::string& name, HKEY& key) {
  const std::string what = "The resource host cannot open the key of " + in_quotes(name);
  const HCLUSTER cluster = open_directly(cluster_name);
  const HRESOURCE resource = cluster ? OpenClusterResource(cluster, Wide(name).get()) : nullptr;
  // Get a second cluster handle, through which to open the key. In strict mode, closing a handle from OpenCluster
  // invalidates keys opened through it, but closing one from GetClusterFromResource does not.
  const HCLUSTER lasting = resource ? GetClusterFromResource(resource) : nullptr;
  const HRESOURCE again = lasting ? OpenClusterResource(lasting, Wide(name).get()) : nullptr;
  if (again) key = GetClusterResourceKey(again, KEY_ALL_ACCESS);
  Answer answer = key ? Answer() : api_failure(what, GetLastError());
  if (again) CloseClusterResource(again);
  if (lasting) CloseCluster(lasting);
  if (resource) CloseClusterResource(resource);
  if (cluster) CloseCluster(cluster);
  if (!key) return answer;

  const LPCWSTR subkey = CLUSAPI_TEXT("Parameters");
  HKEY parameters = nullptr;
  LONG status = ClusterRegOpenKey(key, subkey, KEY_READ, &parameters);
  if (status == ERROR_FILE_NOT_FOUND)
    status = ClusterRegCreateKey(key, subkey, 0, KEY_READ, nullptr, &parameters, nullptr);
  if (status != ERROR_SUCCESS) answer = api_failure(what, static_cast<DWORD>(status));
  ClusterRegCloseKey(status == ERROR_SUCCESS ? parameters : key);
  return answer;
}

// Returns the size of the entry points in a function table of this version, or 0 for an unsupported version.
std::size_t functions_size(DWORD version) {
  switch (version) {
    case CLRES_VERSION_V1_00:
      return CLRES_V1_FUNCTION_SIZE;
    case CLRES_VERSION_V2_00:
      return CLRES_V2_FUNCTION_SIZE;
    case CLRES_VERSION_V3_00:
      return CLRES_V3_FUNCTION_SIZE;
    case CLRES_VERSION_V4_00:
      return CLRES_V4_FUNCTION_SIZE;
    default:
      return 0;
  }
}

// Validates and copies the function table that the DLL's Startup returned. All versions have the first eleven entries
// at the same offsets.
Answer take_table(const std::string& type, const CLRES_FUNCTION_TABLE* given, CLRES_FUNCTION_TABLE& table) {
  const std::string subject = "The function table of " + in_quotes(type);
  if (!given) return {Error::InvalidData, subject + " is NULL, although Startup succeeded."};
  constexpr std::size_t kHead = offsetof(CLRES_FUNCTION_TABLE, V1Functions);
  std::memcpy(&table, given, kHead);
  const std::size_t size = functions_size(table.Version);
  if (size == 0)
    return {from_win32(ERROR_REVISION_MISMATCH), subject + " has the version " + std::to_string(table.Version) +
                                                     ". Use one of CLRES_VERSION_V1_00 to CLRES_VERSION_V4_00."};
  if (table.TableSize < size)
    return {Error::InvalidData, subject + " has a TableSize of " + std::to_string(table.TableSize) +
                                    ", and its version needs " + std::to_string(size) + "."};
  std::memcpy(&table, given, kHead + size);

  const CLRES_V1_FUNCTIONS& all = table.V1Functions;
  const auto lacks = [&](Entry entry) { return subject + " has no " + name_of(entry); };
  for (const auto& [entry, is_null] : {std::pair(Entry::Open, !all.Open),
                                       {Entry::Close, !all.Close},
                                       {Entry::Online, !all.Online},
                                       {Entry::Offline, !all.Offline},
                                       {Entry::Terminate, !all.Terminate}}) {
    if (is_null) return {Error::InvalidData, lacks(entry) + "."};
  }
  for (const auto& [entry, is_null] : {std::pair(Entry::LooksAlive, !all.LooksAlive),
                                       {Entry::IsAlive, !all.IsAlive},
                                       {Entry::ResourceControl, !all.ResourceControl},
                                       {Entry::ResourceTypeControl, !all.ResourceTypeControl}}) {
    if (is_null) callbacks::warn(0, Rule::MissingEntry, lacks(entry));
  }
  return {.can_arbitrate = all.Arbitrate && all.Release};
}

Outcome call_online(const Call& call, const CLRES_FUNCTION_TABLE& table, RESID id) {
  Buffer input(call.hints.input);
  HANDLE event = nullptr;
  const Within within(call);
  const DWORD status = table.Version == CLRES_VERSION_V1_00
                           ? table.V1Functions.Online(id, &event)
                           : table.V2Functions.Online(id, &event, call.hints.flags, input.data(), input.size(), 0);
  return {{from_win32(status)}, reinterpret_cast<Event>(event)};
}

Answer call_offline(const Call& call, const CLRES_FUNCTION_TABLE& table, RESID id) {
  Buffer input(call.hints.input);
  const Wide destination(call.hints.destination);
  const Within within(call);
  if (table.Version == CLRES_VERSION_V1_00) return {from_win32(table.V1Functions.Offline(id))};
  return {
      from_win32(table.V2Functions.Offline(id, destination.get(), call.hints.flags, input.data(), input.size(), 0))};
}

Answer call_check(const Call& call, PIS_ALIVE_ROUTINE check, RESID id) {
  const Within within(call);
  return {!check || check(id) ? Error::None : Error::ResourceFailed};
}

// Calls the DLL's ResourceControl or ResourceTypeControl. Uses the entry point `plain` before Resource API version 3,
// and its asynchronous form `begin` from version 3. `subject` is the resource ID or the type name.
Answer call_control(const Call& call, DWORD version, auto plain, auto begin, auto subject) {
  if (!plain) return {Error::InvalidFunction};
  const DWORD code = call.control.code;
  Buffer input(call.control.input), output({}, call.control.room);
  DWORD status = 0, size = 0;
  BOOL continues = FALSE;
  callbacks::OpenControl open(call);
  if (const Within within(call); version < CLRES_VERSION_V3_00)
    status = plain(subject, code, input.data(), input.size(), output.data(), output.size(), &size);
  else
    status = begin(subject, code, input.data(), input.size(), output.data(), output.size(), &size,
                   static_cast<PRES_CTL_CTX>(call.number), &continues);
  if (continues) status = open.await();

  // Detect a DLL that reports success with more bytes than the buffer holds. Without a buffer, that is a valid size
  // query.
  const bool claims_too_much = status == ERROR_SUCCESS && output.size() != 0 && size > output.size();
  if (claims_too_much || output.is_overrun())
    callbacks::warn(call.handle, Rule::OutputSize, name_of(call.entry) + " returned more data than its buffer holds");
  if (claims_too_much) status = ERROR_MORE_DATA;
  return {.status = from_win32(status), .output = status == ERROR_MORE_DATA ? "" : output.first(size), .needed = size};
}

}  // namespace

Outcome Dll::call(const Call& call) {
  if (call.entry == Entry::Load) {
    load(call);
    return {loaded_};
  }
  if (call.entry == Entry::Startup) return {startup(call)};

  std::unique_lock lock(mutex_);
  const CLRES_FUNCTION_TABLE& table = tables_.at(fold_case(call.type));
  const auto found = opened_.find(call.handle);
  const Opened resource = found == opened_.end() ? Opened() : found->second;
  if (call.entry == Entry::Close) opened_.erase(call.handle);
  lock.unlock();

  const CLRES_V1_FUNCTIONS& all = table.V1Functions;
  switch (call.entry) {
    case Entry::Open:
      return {open(call, table)};
    case Entry::Online:
      return call_online(call, table, resource.id);
    case Entry::Offline:
      return {call_offline(call, table, resource.id)};
    case Entry::LooksAlive:
      return {call_check(call, all.LooksAlive, resource.id)};
    case Entry::IsAlive:
      return {call_check(call, all.IsAlive, resource.id)};
    case Entry::ResourceControl:
      return {
          call_control(call, table.Version, all.ResourceControl, table.V3Functions.BeginResourceControl, resource.id)};
    case Entry::ResourceTypeControl:
      return {call_control(call, table.Version, all.ResourceTypeControl, table.V3Functions.BeginResourceTypeControl,
                           Wide(call.type).get())};
    default: {
      const Within within(call);
      (call.entry == Entry::Close ? all.Close : all.Terminate)(resource.id);
    }
  }
  if (call.entry == Entry::Close) ClusterRegCloseKey(resource.key);
  return {};
}

void Dll::load(const Call& call) {
  const Within within(call);
  const auto library = system::load(file_);
  if (!library) {
    loaded_ = {library.error(), std::string(cause::kept_for(library.error()))};
    return;
  }
  startup_ = reinterpret_cast<PSTARTUP_ROUTINE>(system::find(*library, STARTUP_ROUTINE, 24));
  startup_ex_ = reinterpret_cast<PSTARTUP_EX_ROUTINE>(system::find(*library, STARTUP_EX_ROUTINE, 20));
  if (!startup_ && !startup_ex_)
    loaded_ = {from_win32(127),  // ERROR_PROC_NOT_FOUND
               printable(file_) + " exports neither Startup nor StartupEx. Put CLUSAPI_RESOURCE_EXPORT before it."};
}

// Starts a resource type and stores its function table. Prefers StartupEx, because a DLL that exports both keeps
// Startup only for older systems.
Answer Dll::startup(const Call& call) {
  if (loaded_.status != Error::None) return loaded_;
  const Wide type(call.type);
  PCLRES_FUNCTION_TABLE given = nullptr;
  DWORD status = 0;
  if (const Within within(call); startup_ex_)
    status = startup_ex_(type.get(), CLRES_VERSION_V1_00, CLRES_VERSION_V4_00, callbacks::table(), &given);
  else
    status = startup_(type.get(), CLRES_VERSION_V1_00, CLRES_VERSION_V4_00, callbacks::set_resource_status,
                      callbacks::table()->LogEvent, &given);
  if (status != ERROR_SUCCESS)
    return {from_win32(status), "Startup of " + printable(file_) + " returned " + error_in_words(from_win32(status)) +
                                    " for the type " + in_quotes(call.type) +
                                    ". Is that the name which the DLL expects?"};
  CLRES_FUNCTION_TABLE table{};
  Answer answer = take_table(call.type, given, table);
  const std::lock_guard lock(mutex_);
  if (answer.status == Error::None) tables_.emplace(fold_case(call.type), table);
  return answer;
}

Answer Dll::open(const Call& call, const CLRES_FUNCTION_TABLE& table) {
  Opened opened;
  if (Answer answer = open_key(cluster_, call.name, opened.key); answer.status != Error::None) return answer;
  const Wide name(call.name);
  const auto handle = reinterpret_cast<RESOURCE_HANDLE>(call.handle);
  DWORD error = ERROR_SUCCESS;
  {
    const Within within(call);
    SetLastError(ERROR_SUCCESS);
    opened.id = table.Version == CLRES_VERSION_V1_00 ? table.V1Functions.Open(name.get(), opened.key, handle)
                                                     : table.V2Functions.Open(name.get(), opened.key, handle, 0);
    error = GetLastError();
  }
  if (!opened.id) {
    ClusterRegCloseKey(opened.key);
    return {error == ERROR_SUCCESS ? Error::ResourceFailed : from_win32(error),
            "Open of " + in_quotes(call.name) + " returned NULL with " + error_in_words(from_win32(error)) + "."};
  }
  const std::lock_guard lock(mutex_);
  opened_[call.handle] = opened;
  return {};
}

}  // namespace clus::host
