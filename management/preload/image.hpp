#pragma once
// Reads and edits the PE image of a suspended process that has our pointer size. Source: Microsoft, "PE format".
//
// An Image borrows its process handle, and only the thread that created the process uses it. The free functions are
// thread-safe, and may be called under the loader lock.
#include <windows.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace clus::preload {

struct Import {
  std::string path;  // ASCII, because the loader decodes the path in the target process's code page
  std::string function;
};

class Image {
 public:
  // Reads the PE headers of a process's program. Returns nothing if its memory cannot be read.
  static std::optional<Image> of(HANDLE process);

  // Returns whether the program is an IL-only .NET Framework assembly, whose imports the loader ignores.
  bool is_managed() const;

  WORD machine() const { return headers_.FileHeader.Machine; }

  // Gives the process an import directory that begins with `imports`. The program's own imports of these DLLs are
  // redirected to the new paths. On failure, returns false and leaves the old directory in effect.
  bool prepend_imports(const std::vector<Import>& imports) const;

 private:
  template <class T>
  bool read(std::uintptr_t rva, T& value) const;
  bool names_same_file(DWORD name_rva, const Import& import) const;
  std::optional<std::vector<IMAGE_IMPORT_DESCRIPTOR>> own_imports() const;
  IMAGE_DATA_DIRECTORY section_of(DWORD rva) const;
  DWORD allocate(std::size_t cb) const;

  HANDLE process_ = nullptr;
  std::uintptr_t base_ = 0, headers_rva_ = 0;
  IMAGE_NT_HEADERS headers_{};
};

// Restores this process's original import directory, which its parent replaced to preload our DLLs. Some programs
// inspect their own image, and expect that directory inside it. Call this after the loader has bound the imports.
void restore_own_headers();

// Returns the import address table slot through which `module` calls `function`, or null if there is none.
void** import_slot(HMODULE module, const char* function);

// A DLL that a loaded module imports. `slots` is its import address table, which ends with a null entry.
struct BoundImport {
  const char* name;
  void** slots;
};
std::vector<BoundImport> bound_imports(HMODULE module);

// Points an import or vtable slot of this process at `function`. Other threads may be calling through the slot.
bool set_import_slot(void** slot, void* function);

// Returns the address of an exported function, or null if the module is not loaded or lacks the export.
template <class Function>
Function find_export(const wchar_t* module, const char* name) {
  const HMODULE loaded = GetModuleHandleW(module);
  return loaded ? reinterpret_cast<Function>(reinterpret_cast<void (*)()>(GetProcAddress(loaded, name))) : nullptr;
}

// Writes to read-only memory of `process`, by lifting the page protection temporarily.
bool overwrite(HANDLE process, void* address, const void* bytes, std::size_t cb);

}  // namespace clus::preload
