#pragma once
// The executable image of a suspended process of our own pointer size. Source: Microsoft, "PE format".
//
// An Image borrows its process handle, and serves the thread that has created that process. The free functions work on
// the modules of this process. Any thread may call them, also under the loader lock.
#include <windows.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace clus::preload {

struct Import {
  std::string path;  // ASCII, because the loader reads it in the code page of that process
  std::string function;
};

class Image {
 public:
  // Returns nothing if the memory of the process cannot be read.
  static std::optional<Image> of(HANDLE process);

  // Returns whether it is an IL-only program of .NET Framework. The loader ignores the imports of these.
  bool is_managed() const;

  WORD machine() const { return headers_.FileHeader.Machine; }

  // Gives the process an import directory that begins with `imports`. The program's own imports of these DLLs get the
  // same paths. Returns false, with the old directory still in force, if that fails.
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

// Undoes prepend_imports() in the calling process once the loader has bound the imports. Programs that inspect their
// own image expect the directory inside it.
void restore_own_headers();

// Returns the slot through which a loaded module calls an imported function, or null.
void** import_slot(HMODULE module, const char* function);

// A DLL that a loaded module imports, with its slots. The last slot is null.
struct BoundImport {
  const char* name;
  void** slots;
};
std::vector<BoundImport> bound_imports(HMODULE module);

// Changes a slot of this process while other threads may use it.
bool set_import_slot(void** slot, void* function);

// Returns null unless the module is loaded and has the function.
template <class Function>
Function find_export(const wchar_t* module, const char* name) {
  const HMODULE loaded = GetModuleHandleW(module);
  return loaded ? reinterpret_cast<Function>(reinterpret_cast<void (*)()>(GetProcAddress(loaded, name))) : nullptr;
}

// Writes to read-only memory.
bool overwrite(HANDLE process, void* address, const void* bytes, std::size_t cb);

}  // namespace clus::preload
