#include "preload/node/hive.hpp"

#include <algorithm>
#include <utility>

#include "preload/files.hpp"
#include "preload/image.hpp"
#include "preload/node/host_keys.hpp"
#include "preload/node/key_information.hpp"
#include "preload/node/key_paths.hpp"
#include "preload/node/session.hpp"
#include "preload/node/table.hpp"

namespace clus::preload::hive {
namespace {

// The registry keys that are fully simulated on a node, including their subkeys. Real keys at these paths are hidden.
constexpr std::wstring_view kOwnKeys[] = {kCluster, LR"(SYSTEM\CurrentControlSet\Services\ClusSvc)",
                                          LR"(SOFTWARE\Microsoft\Windows NT\CurrentVersion\Cluster Server)"};
constexpr auto kNotFound = static_cast<NTSTATUS>(0xC000'0034), kDenied = static_cast<NTSTATUS>(0xC000'0022),
               kDeleted = static_cast<NTSTATUS>(0xC000'017C), kNoMore = static_cast<NTSTATUS>(0x8000'001A);

// A registry key of a simulated computer, identified by its path below HKLM. The empty path is HKLM itself.
class Key {
 public:
  Key(std::wstring computer, std::wstring path) : computer_(std::move(computer)), path_(std::move(path)) {}

  std::shared_ptr<Key> subkey(std::wstring_view name) const {
    return std::make_shared<Key>(computer_, join(path_, name));
  }
  std::wstring full_path() const { return join(std::wstring(kMachine), path_); }

  HiveKey read(bool with_contents) const {
    if (const auto path = path_in_hive()) return computers_.key(computer_, *path, with_contents);
    auto key = fact_key(computer_, path_);
    if (!key) throw Refusal{ERROR_FILE_NOT_FOUND};
    return *std::move(key);
  }

  std::optional<HiveValue> value(const std::wstring& name) const {
    const auto path = path_in_hive();
    return path ? computers_.value(computer_, *path, name) : value_in(read(true), name);
  }

  // Returns the key's subkeys and values. `index` is the position of the caller's enumeration: consecutive positions
  // reuse the cached listing, so that concurrent writes do not force a new read at each step.
  std::shared_ptr<const HiveKey> listing(ULONG index = 0) {
    const std::lock_guard guard(lock_);
    const ULONG step = index - std::exchange(last_index_, index);
    if (listing_ && index != 0 && step == 1) return listing_;
    if (const std::int64_t revision = computers_.revision(); !listing_ || revision != revision_) {
      listing_.reset();
      listing_ = std::make_shared<const HiveKey>(read(true));
      revision_ = revision;
    }
    return listing_;
  }

 private:
  std::optional<std::wstring> path_in_hive() const {
    std::wstring_view path = path_;
    if (!take(path, kCluster)) return {};
    return std::wstring(path);
  }

  const std::wstring computer_, path_;
  const Computers computers_;
  SlimLock lock_;  // guards the members below
  std::shared_ptr<const HiveKey> listing_;
  std::int64_t revision_ = 0;
  ULONG last_index_ = 0;
};

HandleMap<Key>& keys() { return HandleMap<Key>::instance(); }

// Tracks the handles of real keys that the program opened through RegConnectRegistry with its simulated node's name.
// Such keys are write-protected.
HandleMap<Addressed>& named_keys() { return HandleMap<Addressed>::instance(); }

Addressed how_addressed(const OBJECT_ATTRIBUTES* name) {
  return name && named_keys().find(name->RootDirectory) ? Addressed::ByName : Addressed::Locally;
}

void forget(HANDLE handle) {
  const DWORD error = GetLastError();
  keys().remove(handle);
  named_keys().remove(handle);
  forget_shared_key(handle);
  SetLastError(error);
}

std::wstring_view view_of(const UNICODE_STRING* text) {
  return text && text->Buffer ? std::wstring_view(text->Buffer, text->Length / sizeof(wchar_t)) : L"";
}

ACCESS_MASK permitted_rights(ACCESS_MASK access, const OBJECT_ATTRIBUTES* name) {
  return name ? session::key_rights(access, name->RootDirectory, view_of(name->ObjectName), how_addressed(name))
              : access;
}

// Runs `work` and returns its NTSTATUS. An exception becomes an NTSTATUS, with `if_missing` for ERROR_FILE_NOT_FOUND.
template <class Work>
NTSTATUS status_of(NTSTATUS if_missing, const Work& work) {
  constexpr DWORD kWin32Facility = 0xC007'0000;
  const ProgramsCall own_calls(false);
  NTSTATUS status = 0;
  const DWORD code = error_of([&] { status = work(); });
  if (code == ERROR_SUCCESS) return status;
  return code == ERROR_FILE_NOT_FOUND ? if_missing : static_cast<NTSTATUS>(kWin32Facility | code);
}

NTSTATUS open_system_key(HANDLE* handle, const wchar_t* path, ACCESS_MASK access) {
  UNICODE_STRING name{};
  RtlInitUnicodeString(&name, path);
  OBJECT_ATTRIBUTES attributes{};
  InitializeObjectAttributes(&attributes, &name, OBJ_CASE_INSENSITIVE, nullptr, nullptr);
  return call_original<&open_ex>(handle, access, &attributes, 0);
}

NTSTATUS open_handle(HANDLE* handle, std::shared_ptr<Key> key) {
  key->read(false);
  const NTSTATUS status = open_system_key(handle, L"\\Registry\\Machine\\Hardware", READ_CONTROL);
  if (status >= 0) keys().add(*handle, std::move(key));
  return status;
}

// Returns the path below HKLM of the subkey `below` of `root` if that subkey is fully simulated (kOwnKeys), and
// otherwise "". This runs for every key that the process opens, so a cheap search for "clus" comes first.
std::wstring own_key_at(HANDLE root, std::wstring_view below) {
  const auto same_letter = [](wchar_t given, wchar_t lower) { return (given | 0x20) == lower; };
  if (own_name().empty() || std::ranges::search(below, std::wstring_view(L"clus"), same_letter).empty()) return {};
  const std::wstring path = path_below_machine(root, below).value_or(L"");
  std::wstring_view rest = path;
  return std::ranges::any_of(kOwnKeys, [&](std::wstring_view each) { return take(rest, each); }) ? path : L"";
}

// Opens the key `name` if it is simulated. Returns nothing for a real key, which the caller must open through Windows.
std::optional<NTSTATUS> open_simulated(HANDLE* handle, const OBJECT_ATTRIBUTES* name, NTSTATUS if_missing) {
  if (!handle || !name) return {};
  const std::wstring_view below = view_of(name->ObjectName);
  const auto parent = keys().find(name->RootDirectory);
  std::wstring own;
  if (!parent) error_of([&] { own = own_key_at(name->RootDirectory, below); });
  if (!parent && own.empty()) return {};
  *handle = nullptr;
  return status_of(if_missing, [&] {
    return open_handle(handle, parent ? parent->subkey(below) : std::make_shared<Key>(own_name(), own));
  });
}

// Records whether a real key that Windows has just opened was reached through the simulated node's name, and returns
// `status`. Drops older records of the handle first, because Windows reuses handle values.
NTSTATUS opened_by_system(NTSTATUS status, const HANDLE* handle, Addressed addressed) {
  if (status < 0) return status;
  forget(*handle);
  if (addressed == Addressed::ByName)
    error_of([&] { named_keys().add(*handle, std::make_shared<Addressed>(addressed)); });
  return status;
}

const wchar_t* path_of_root(HKEY root) {
  if (root == HKEY_USERS) return LR"(\Registry\User)";
  if (root == HKEY_CLASSES_ROOT) return LR"(\Registry\Machine\Software\Classes)";
  if (root == HKEY_CURRENT_CONFIG) return LR"(\Registry\Machine\System\CurrentControlSet\Hardware Profiles\Current)";
  return root == HKEY_LOCAL_MACHINE ? kMachine.data() : nullptr;
}

HKEY connect_to_own_node(HKEY root) {
  using OpenUser = NTSTATUS(NTAPI*)(ACCESS_MASK, HANDLE*);
  const wchar_t* const path = path_of_root(root);
  if (!path && root != HKEY_CURRENT_USER) return root;
  HANDLE handle = nullptr;
  const NTSTATUS status = path ? open_system_key(&handle, path, KEY_READ)
                               : find_export<OpenUser>(L"ntdll.dll", "RtlOpenCurrentUser")(KEY_READ, &handle);
  if (opened_by_system(status, &handle, Addressed::ByName) < 0) throw Refusal{ERROR_ACCESS_DENIED};
  return static_cast<HKEY>(handle);
}

}  // namespace

bool is_simulated(HANDLE handle) { return keys().find(handle) != nullptr; }

NTSTATUS NTAPI open(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name) {
  if (const auto status = open_simulated(handle, name, kNotFound)) return *status;
  const Addressed addressed = how_addressed(name);
  return opened_by_system(call_original<&open>(handle, permitted_rights(access, name), name), handle, addressed);
}

NTSTATUS NTAPI open_ex(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG options) {
  if (const auto status = open_simulated(handle, name, kNotFound)) return *status;
  const Addressed addressed = how_addressed(name);
  return opened_by_system(call_original<&open_ex>(handle, permitted_rights(access, name), name, options), handle,
                          addressed);
}

NTSTATUS NTAPI create(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG title, void* key_class,
                      ULONG options, ULONG* disposition) {
  auto status = open_simulated(handle, name, kDenied);
  // While the real registry is write-protected, open an existing key, but never create a new key.
  if (!status && name && session::protects_key(name->RootDirectory, view_of(name->ObjectName), how_addressed(name))) {
    status = open(handle, access, name);
    if (status == kNotFound) status = kDenied;
  }
  if (!status)
    return opened_by_system(call_original<&create>(handle, access, name, title, key_class, options, disposition),
                            handle, how_addressed(name));
  if (*status >= 0 && disposition) *disposition = REG_OPENED_EXISTING_KEY;
  return *status;
}

NTSTATUS NTAPI close(HANDLE handle) {
  forget(handle);
  return call_original<&close>(handle);
}

NTSTATUS NTAPI query(HANDLE handle, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = form <= kKeyCached ? keys().find(handle) : nullptr;
  if (const auto shared = !key && (form == kKeyFull || form == kKeyCached) ? shared_key(handle) : nullptr)
    return status_of(kDeleted, [&] { return describe_key({}, *shared, form).copy_to(buffer, cb, cb_needed); });
  if (!key) return call_original<&query>(handle, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto contents = form == kKeyName ? std::make_shared<const HiveKey>() : key->listing();
    return describe_key(key->full_path(), *contents, form).copy_to(buffer, cb, cb_needed);
  });
}

NTSTATUS NTAPI list_subkey(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = keys().find(handle);
  if (const auto shared = key ? nullptr : shared_key(handle, index))
    return status_of(kDeleted, [&] {
      if (index >= shared->subkeys.size()) return kNoMore;
      return describe_key(shared->subkeys[index].name, {}, form).copy_to(buffer, cb, cb_needed);
    });
  if (!key) return call_original<&list_subkey>(handle, index, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto listing = key->listing(index);
    if (index >= listing->subkeys.size()) return kNoMore;
    const HiveSubkey& found = listing->subkeys[index];
    const HiveKey contents = form == kKeyFull ? key->subkey(found.name)->read(true) : HiveKey{found.written_ms, {}, {}};
    return describe_key(join(key->full_path(), found.name), contents, form).copy_to(buffer, cb, cb_needed);
  });
}

NTSTATUS NTAPI query_value(HANDLE handle, UNICODE_STRING* name, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = keys().find(handle);
  const std::wstring_view given = view_of(name), wanted = given.substr(0, given.find(L'\0'));
  const auto shared = key ? std::nullopt : shared_value(handle, wanted);
  if (!key && !shared) return call_original<&query_value>(handle, name, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto value = key ? key->value(std::wstring(wanted)) : shared;
    return value ? describe_value(*value, form).copy_to(buffer, cb, cb_needed) : kNotFound;
  });
}

NTSTATUS NTAPI list_value(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = keys().find(handle);
  const auto shared = key ? nullptr : shared_key(handle, index);
  if (!key && !shared) return call_original<&list_value>(handle, index, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto listing = key ? key->listing(index) : shared;
    if (index >= listing->values.size()) return kNoMore;
    return describe_value(listing->values[index], form).copy_to(buffer, cb, cb_needed);
  });
}

NTSTATUS NTAPI set_value(HANDLE handle, UNICODE_STRING* name, ULONG title, ULONG type, void* data, ULONG cb) {
  if (session::protects_key(handle, {}, Addressed::Locally)) return kDenied;
  return call_original<&set_value>(handle, name, title, type, data, cb);
}

NTSTATUS NTAPI delete_value(HANDLE handle, UNICODE_STRING* name) {
  return session::protects_key(handle, {}, Addressed::Locally) ? kDenied : call_original<&delete_value>(handle, name);
}

HKEY connect_to_simulated(const std::wstring& machine, HKEY root) {
  const auto computer = is_local_machine(machine) ? std::nullopt : reach_simulated(machine, ERROR_BAD_NETPATH);
  if (!computer) return nullptr;
  if (!intercept_registry()) throw Refusal{ERROR_NOT_SUPPORTED};
  if (computer->is_own()) return connect_to_own_node(root);
  HANDLE handle = nullptr;
  if (root != HKEY_LOCAL_MACHINE || open_handle(&handle, std::make_shared<Key>(computer->name, L"")) < 0)
    throw Refusal{ERROR_ACCESS_DENIED};
  return static_cast<HKEY>(handle);
}

}  // namespace clus::preload::hive
