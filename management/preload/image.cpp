#include "preload/image.hpp"

#include <winternl.h>

#include <cstring>
#include <mutex>

#include "preload/slim_lock.hpp"

namespace clus::preload {
namespace {

// The header of the memory block that holds a process's new import directory. It saves the original PE headers. The
// import descriptors follow, and then an Entry for each added DLL.
struct Prologue {
  static constexpr std::uint64_t kSignature = 0x4F4C'5250'5355'4C43;  // "CLUSPRLO"
  std::uint64_t signature;
  IMAGE_NT_HEADERS original;
};
struct Entry {
  std::uintptr_t lookup[2], address[2];  // import lookup and address tables, each with a terminating zero
  WORD hint;                             // `hint` and `function` together form an IMAGE_IMPORT_BY_NAME
  char function[62];
  char path[MAX_PATH];
};

void* pointer(std::uintptr_t address) { return reinterpret_cast<void*>(address); }

std::uintptr_t round_up(std::uintptr_t value, std::uintptr_t unit) { return (value + unit - 1) / unit * unit; }

template <class T>
T* at(HMODULE module, std::uintptr_t rva) {
  return static_cast<T*>(pointer(reinterpret_cast<std::uintptr_t>(module) + rva));
}

IMAGE_NT_HEADERS* headers_of(HMODULE module) {
  return at<IMAGE_NT_HEADERS>(module, static_cast<DWORD>(at<IMAGE_DOS_HEADER>(module, 0)->e_lfanew));
}

DWORD imports_rva(const IMAGE_NT_HEADERS& headers) {
  return headers.OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IMPORT].VirtualAddress;
}

}  // namespace

template <class T>
bool Image::read(std::uintptr_t rva, T& value) const {
  return ReadProcessMemory(process_, pointer(base_ + rva), &value, sizeof value, nullptr) != FALSE;
}

std::optional<Image> Image::of(HANDLE process) {
  PROCESS_BASIC_INFORMATION basic{};
  if (NtQueryInformationProcess(process, ProcessBasicInformation, &basic, sizeof basic, nullptr) < 0) return {};
  Image image;
  image.process_ = process;
  const void* const image_base_address = &basic.PebBaseAddress->Reserved3[1];
  if (!ReadProcessMemory(process, image_base_address, &image.base_, sizeof image.base_, nullptr)) return {};
  IMAGE_DOS_HEADER dos{};
  if (!image.read(0, dos) || dos.e_magic != IMAGE_DOS_SIGNATURE) return {};
  image.headers_rva_ = static_cast<DWORD>(dos.e_lfanew);
  if (!image.read(image.headers_rva_, image.headers_)) return {};
  return image;
}

bool Image::is_managed() const {
  // A PE32 image in a 64-bit process can only be an AnyCPU assembly.
  if (headers_.OptionalHeader.Magic != IMAGE_NT_OPTIONAL_HDR_MAGIC) return true;
  if (headers_.OptionalHeader.NumberOfRvaAndSizes <= IMAGE_DIRECTORY_ENTRY_COM_DESCRIPTOR) return false;
  const DWORD rva = headers_.OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_COM_DESCRIPTOR].VirtualAddress;
  IMAGE_COR20_HEADER clr{};
  return rva != 0 && read(rva, clr) && (clr.Flags & COMIMAGE_FLAGS_ILONLY) != 0;
}

bool Image::names_same_file(DWORD name_rva, const Import& import) const {
  const std::string file = import.path.substr(import.path.rfind('\\') + 1);
  std::string name(file.size() + 1, '\0');
  return ReadProcessMemory(process_, pointer(base_ + name_rva), name.data(), name.size(), nullptr) &&
         _stricmp(name.c_str(), file.c_str()) == 0;
}

// Returns the program's import descriptors. Like the loader, reads up to the first empty descriptor, because the size
// in the data directory is not reliable.
std::optional<std::vector<IMAGE_IMPORT_DESCRIPTOR>> Image::own_imports() const {
  std::vector<IMAGE_IMPORT_DESCRIPTOR> all;
  for (std::uintptr_t rva = imports_rva(headers_); rva != 0; rva += sizeof(IMAGE_IMPORT_DESCRIPTOR)) {
    IMAGE_IMPORT_DESCRIPTOR each{};
    if (!read(rva, each)) return {};
    if (each.Name == 0 || each.FirstThunk == 0) break;
    all.push_back(each);
  }
  return all;
}

IMAGE_DATA_DIRECTORY Image::section_of(DWORD rva) const {
  const std::uintptr_t first =
      headers_rva_ + offsetof(IMAGE_NT_HEADERS, OptionalHeader) + headers_.FileHeader.SizeOfOptionalHeader;
  IMAGE_SECTION_HEADER section{};
  for (WORD i = 0; i < headers_.FileHeader.NumberOfSections && read(first + i * sizeof section, section); ++i)
    if (rva - section.VirtualAddress < section.SizeOfRawData) return {section.VirtualAddress, section.SizeOfRawData};
  return {};
}

// Allocates `cb` bytes in the process, and returns their RVA, or 0. An RVA has 31 usable bits, so the memory must lie
// less than 2 GiB after the image.
DWORD Image::allocate(std::size_t cb) const {
  constexpr std::uintptr_t kGranularity = 0x1'0000, kReach = 0x7F00'0000;
  MEMORY_BASIC_INFORMATION region{};
  for (std::uintptr_t rva = round_up(headers_.OptionalHeader.SizeOfImage, kGranularity);
       rva < kReach && VirtualQueryEx(process_, pointer(base_ + rva), &region, sizeof region) != 0;
       rva += region.State == MEM_FREE ? kGranularity : round_up(region.RegionSize, kGranularity)) {
    if (region.State == MEM_FREE &&
        VirtualAllocEx(process_, pointer(base_ + rva), cb, MEM_RESERVE | MEM_COMMIT, PAGE_READWRITE))
      return static_cast<DWORD>(rva);
  }
  return 0;
}

bool Image::prepend_imports(const std::vector<Import>& imports) const {
  if (headers_.OptionalHeader.NumberOfRvaAndSizes <= IMAGE_DIRECTORY_ENTRY_IAT) return false;
  auto own = own_imports();
  if (!own) return false;
  const std::size_t cb_descriptors = (imports.size() + own->size() + 1) * sizeof(IMAGE_IMPORT_DESCRIPTOR);
  const std::size_t first_entry = round_up(sizeof(Prologue) + cb_descriptors, alignof(Entry));
  std::vector<char> block(first_entry + imports.size() * sizeof(Entry));
  const DWORD block_rva = allocate(block.size());
  if (block_rva == 0) return false;
  const auto rva = [&](std::size_t offset) { return static_cast<DWORD>(block_rva + offset); };

  std::vector<IMAGE_IMPORT_DESCRIPTOR> descriptors;
  for (const Import& import : imports) {
    const std::size_t offset = first_entry + descriptors.size() * sizeof(Entry);
    Entry entry{};
    if (import.path.size() >= sizeof entry.path) return false;
    entry.lookup[0] = entry.address[0] = rva(offset + offsetof(Entry, hint));
    import.function.copy(entry.function, sizeof entry.function - 1);
    import.path.copy(entry.path, sizeof entry.path - 1);
    std::memcpy(&block[offset], &entry, sizeof entry);
    IMAGE_IMPORT_DESCRIPTOR& added = descriptors.emplace_back();
    added.OriginalFirstThunk = rva(offset + offsetof(Entry, lookup));
    added.FirstThunk = rva(offset + offsetof(Entry, address));
    added.Name = rva(offset + offsetof(Entry, path));
    // Redirect the program's own imports of this DLL to our path too. Being listed first is not enough, because Windows
    // loads imports in parallel.
    for (auto& each : *own)
      if (names_same_file(each.Name, import)) each.Name = added.Name;
  }
  descriptors.insert(descriptors.end(), own->begin(), own->end());
  descriptors.emplace_back();
  const Prologue prologue{Prologue::kSignature, headers_};
  std::memcpy(block.data(), &prologue, sizeof prologue);
  std::memcpy(&block[sizeof prologue], descriptors.data(), cb_descriptors);

  IMAGE_NT_HEADERS changed = headers_;
  auto& directories = changed.OptionalHeader.DataDirectory;
  directories[IMAGE_DIRECTORY_ENTRY_IMPORT] = {rva(sizeof prologue), static_cast<DWORD>(cb_descriptors)};
  directories[IMAGE_DIRECTORY_ENTRY_BOUND_IMPORT] = {};
  // If the image has no IAT directory, set it to the section of the original imports. The loader would otherwise look
  // for the section of our new import directory to make it writable, and find none.
  if (directories[IMAGE_DIRECTORY_ENTRY_IAT].VirtualAddress == 0)
    directories[IMAGE_DIRECTORY_ENTRY_IAT] = section_of(imports_rva(headers_));
  return WriteProcessMemory(process_, pointer(base_ + block_rva), block.data(), block.size(), nullptr) &&
         overwrite(process_, pointer(base_ + headers_rva_), &changed, sizeof changed);
}

void restore_own_headers() {
  const HMODULE program = GetModuleHandleW(nullptr);
  IMAGE_NT_HEADERS* const headers = headers_of(program);
  const HANDLE self = GetCurrentProcess();
  Prologue prologue{};
  if (ReadProcessMemory(self, at<char>(program, imports_rva(*headers) - sizeof prologue), &prologue, sizeof prologue,
                        nullptr) &&
      prologue.signature == Prologue::kSignature) {
    const auto& original = prologue.original.OptionalHeader.DataDirectory;
    overwrite(self, headers->OptionalHeader.DataDirectory, original, sizeof original);
  }
}

void** import_slot(HMODULE module, const char* function) {
  if (!module || imports_rva(*headers_of(module)) == 0) return nullptr;
  for (const auto* dll = at<IMAGE_IMPORT_DESCRIPTOR>(module, imports_rva(*headers_of(module))); dll->Name != 0; ++dll) {
    if (dll->OriginalFirstThunk == 0) continue;
    const auto* const lookup = at<std::uintptr_t>(module, dll->OriginalFirstThunk);
    for (std::size_t i = 0; lookup[i] != 0; ++i)
      if (!IMAGE_SNAP_BY_ORDINAL(lookup[i]) &&
          std::strcmp(at<char>(module, lookup[i] + offsetof(IMAGE_IMPORT_BY_NAME, Name)), function) == 0)
        return at<void*>(module, dll->FirstThunk) + i;
  }
  return nullptr;
}

std::vector<BoundImport> bound_imports(HMODULE module) {
  std::vector<BoundImport> all;
  const IMAGE_NT_HEADERS& headers = *headers_of(module);
  if (headers.OptionalHeader.Magic != IMAGE_NT_OPTIONAL_HDR_MAGIC || imports_rva(headers) == 0) return all;
  for (const auto* dll = at<IMAGE_IMPORT_DESCRIPTOR>(module, imports_rva(headers)); dll->Name && dll->FirstThunk; ++dll)
    all.push_back({at<char>(module, dll->Name), at<void*>(module, dll->FirstThunk)});
  return all;
}

bool set_import_slot(void** slot, void* function) {
  static SlimLock lock;
  const std::lock_guard guard(lock);
  MEMORY_BASIC_INFORMATION page{};
  VirtualQuery(slot, &page, sizeof page);
  // Some linkers put the import slots on a page of code, which must stay executable.
  const bool is_code = (page.Protect & (PAGE_EXECUTE_READ | PAGE_EXECUTE_READWRITE | PAGE_EXECUTE_WRITECOPY)) != 0;
  DWORD protection = 0;
  if (!VirtualProtect(slot, sizeof *slot, is_code ? PAGE_EXECUTE_READWRITE : PAGE_READWRITE, &protection)) return false;
  *slot = function;
  VirtualProtect(slot, sizeof *slot, protection, &protection);
  return true;
}

bool overwrite(HANDLE process, void* address, const void* bytes, std::size_t cb) {
  DWORD protection = 0;
  if (!VirtualProtectEx(process, address, cb, PAGE_READWRITE, &protection)) return false;
  const bool is_written = WriteProcessMemory(process, address, bytes, cb, nullptr) != FALSE;
  VirtualProtectEx(process, address, cb, protection, &protection);
  return is_written;
}

}  // namespace clus::preload
