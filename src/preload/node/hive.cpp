#include "preload/node/hive.hpp"

#include <algorithm>
#include <utility>

#include "preload/files.hpp"
#include "preload/node/key_information.hpp"
#include "preload/node/session.hpp"

namespace clus::preload::hive {
namespace {

constexpr std::wstring_view kMachine = L"\\REGISTRY\\MACHINE", kCluster = L"Cluster";
constexpr auto kNotFound = static_cast<NTSTATUS>(0xC000'0034), kDenied = static_cast<NTSTATUS>(0xC000'0022),
               kDeleted = static_cast<NTSTATUS>(0xC000'017C), kNoMore = static_cast<NTSTATUS>(0x8000'001A);

// Removes the leading names `first` from a path. Returns whether it began with them.
bool take(std::wstring_view& path, std::wstring_view first) {
  if (path.size() < first.size() || (path.size() > first.size() && path[first.size()] != L'\\')) return false;
  if (!same_path(path.substr(0, first.size()), first)) return false;
  path.remove_prefix(std::min(path.find_first_not_of(L'\\', first.size()), path.size()));
  return true;
}

// Windows ignores repeated and trailing backslashes.
std::wstring join(std::wstring path, std::wstring_view below) {
  for (const wchar_t unit : L'\\' + std::wstring(below))
    if (unit != L'\\' || (!path.empty() && path.back() != L'\\')) path += unit;
  if (path.ends_with(L'\\')) path.pop_back();
  return path;
}

// A key of a simulated computer, by its path below HKLM. HKLM itself is open only through RegConnectRegistry.
class Key {
 public:
  Key(std::wstring computer, std::wstring path) : computer_(std::move(computer)), path_(std::move(path)) {}

  std::shared_ptr<Key> subkey(std::wstring_view name) const {
    return std::make_shared<Key>(computer_, join(path_, name));
  }
  std::wstring full_path() const { return join(std::wstring(kMachine), path_); }

  HiveKey read(bool with_contents) const {
    if (!path_.empty()) return computers_.key(computer_, path_in_hive(), with_contents);
    HiveKey root;
    if (computers_.status(computer_).is_running) root.subkeys.push_back({std::wstring(kCluster)});
    return root;
  }

  std::optional<HiveValue> value(const std::wstring& name) const {
    return path_.empty() ? std::nullopt : computers_.value(computer_, path_in_hive(), name);
  }

  // An enumeration that goes on to the next `index` keeps its listing, so that it takes linear time beside a writer.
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
  std::wstring path_in_hive() const {
    std::wstring_view path = path_;
    if (!take(path, kCluster)) throw Refusal{ERROR_FILE_NOT_FOUND};
    return std::wstring(path);
  }

  const std::wstring computer_, path_;
  const Computers computers_;
  SlimLock lock_;  // of the following
  std::shared_ptr<const HiveKey> listing_;
  std::int64_t revision_ = 0;
  ULONG last_index_ = 0;
};

HandleMap<Key>& keys() { return HandleMap<Key>::instance(); }

std::wstring_view view_of(const UNICODE_STRING* text) {
  return text && text->Buffer ? std::wstring_view(text->Buffer, text->Length / sizeof(wchar_t)) : L"";
}

// Returns the status of `work` or of its Refusal.
template <class Work>
NTSTATUS status_of(NTSTATUS if_missing, const Work& work) {
  constexpr DWORD kWin32Facility = 0xC007'0000;
  NTSTATUS status = 0;
  const DWORD code = error_of([&] { status = work(); });
  if (code == ERROR_SUCCESS) return status;
  return code == ERROR_FILE_NOT_FOUND ? if_missing : static_cast<NTSTATUS>(kWin32Facility | code);
}

bool is_machine_key(HANDLE handle) {
  struct {
    ULONG cb;
    wchar_t text[32];
  } name{};
  ULONG cb = 0;
  return call_original<&query>(handle, kKeyName, &name, ULONG{sizeof name}, &cb) == 0 &&
         same_path({name.text, name.cb / sizeof(wchar_t)}, kMachine);
}

NTSTATUS open_handle(HANDLE* handle, std::shared_ptr<Key> key) {
  key->read(false);
  UNICODE_STRING name{};
  RtlInitUnicodeString(&name, L"\\Registry\\Machine\\Hardware");
  OBJECT_ATTRIBUTES attributes{};
  InitializeObjectAttributes(&attributes, &name, OBJ_CASE_INSENSITIVE, nullptr, nullptr);
  const NTSTATUS status = call_original<&open_ex>(handle, READ_CONTROL, &attributes, 0);
  if (status >= 0) keys().add(*handle, std::move(key));
  return status;
}

// Returns nothing for a key of the system.
std::optional<NTSTATUS> open_simulated(HANDLE* handle, const OBJECT_ATTRIBUTES* name, NTSTATUS if_missing) {
  if (!handle || !name) return {};
  std::wstring_view path = view_of(name->ObjectName);
  const HANDLE root = name->RootDirectory;
  const auto parent = keys().find(root);
  if (!parent && !(root ? take(path, kCluster) && is_machine_key(root) : take(path, kMachine) && take(path, kCluster)))
    return {};
  *handle = nullptr;
  return status_of(if_missing, [&] {
    return open_handle(handle, parent ? parent->subkey(path) : Key(own_name(), std::wstring(kCluster)).subkey(path));
  });
}

// The system may reuse a handle that was closed without our hook.
NTSTATUS opened_by_system(NTSTATUS status, const HANDLE* handle) {
  if (status >= 0) keys().remove(*handle);
  return status;
}

}  // namespace

bool is_simulated(HANDLE handle) { return keys().find(handle) != nullptr; }

NTSTATUS NTAPI open(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name) {
  if (const auto status = open_simulated(handle, name, kNotFound)) return *status;
  return opened_by_system(call_original<&open>(handle, session::key_rights(access), name), handle);
}

NTSTATUS NTAPI open_ex(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG options) {
  if (const auto status = open_simulated(handle, name, kNotFound)) return *status;
  return opened_by_system(call_original<&open_ex>(handle, session::key_rights(access), name, options), handle);
}

NTSTATUS NTAPI create(HANDLE* handle, ACCESS_MASK access, OBJECT_ATTRIBUTES* name, ULONG title, void* key_class,
                      ULONG options, ULONG* disposition) {
  auto status = open_simulated(handle, name, kDenied);
  if (!status && session::protects_registry()) {  // the key must exist
    status = open(handle, access, name);
    if (status == kNotFound) status = kDenied;
  }
  if (!status)
    return opened_by_system(call_original<&create>(handle, access, name, title, key_class, options, disposition),
                            handle);
  if (*status >= 0 && disposition) *disposition = REG_OPENED_EXISTING_KEY;
  return *status;
}

NTSTATUS NTAPI close(HANDLE handle) {
  if (is_simulated(handle)) error_of([&] { keys().remove(handle); });
  return call_original<&close>(handle);
}

NTSTATUS NTAPI query(HANDLE handle, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = form <= kKeyCached ? keys().find(handle) : nullptr;
  if (!key) return call_original<&query>(handle, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto contents = form == kKeyName ? std::make_shared<const HiveKey>() : key->listing();
    return describe_key(key->full_path(), *contents, form).copy_to(buffer, cb, cb_needed);
  });
}

NTSTATUS NTAPI list_subkey(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = keys().find(handle);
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
  if (!key) return call_original<&query_value>(handle, name, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const std::wstring_view given = view_of(name);  // it may include its terminator
    const auto value = key->value(std::wstring(given.substr(0, given.find(L'\0'))));
    return value ? describe_value(*value, form).copy_to(buffer, cb, cb_needed) : kNotFound;
  });
}

NTSTATUS NTAPI list_value(HANDLE handle, ULONG index, ULONG form, void* buffer, ULONG cb, ULONG* cb_needed) {
  const auto key = keys().find(handle);
  if (!key) return call_original<&list_value>(handle, index, form, buffer, cb, cb_needed);
  return status_of(kDeleted, [&] {
    const auto listing = key->listing(index);
    if (index >= listing->values.size()) return kNoMore;
    return describe_value(listing->values[index], form).copy_to(buffer, cb, cb_needed);
  });
}

HKEY connect_to_simulated(const std::wstring& machine, HKEY root) {
  const ComputerStatus computer = Computers().status(machine);
  if (computer.is_own()) {
    HKEY local = nullptr;
    if (const LSTATUS code = RegConnectRegistryW(nullptr, root, &local)) throw Refusal{static_cast<DWORD>(code)};
    return local;
  }
  if (!computer.is_known) return nullptr;
  if (!computer.is_on) throw Refusal{ERROR_BAD_NETPATH};
  HANDLE handle = nullptr;
  if (root != HKEY_LOCAL_MACHINE || open_handle(&handle, std::make_shared<Key>(computer.name, L"")) < 0)
    throw Refusal{ERROR_ACCESS_DENIED};
  return static_cast<HKEY>(handle);
}

}  // namespace clus::preload::hive
