#include "resutils/block.hpp"

namespace clus::resutils {
namespace {

bool is_pointer(const Item& item) { return property_list::number_size(item.Format) == 0; }
bool has_size_member(const Item& item) { return is_pointer(item) && !property_list::is_text(item.Format); }

// Stores a pointer member, and the size that follows it for binary and multi-string data. Uses memcpy, because the
// block may be packed.
void put_pointer(BYTE* block, const Item& item, void* pointer, DWORD cb) {
  std::memcpy(block + item.Offset, &pointer, sizeof pointer);
  if (has_size_member(item)) std::memcpy(block + item.Offset + sizeof pointer, &cb, sizeof cb);
}

}  // namespace

std::string member_of(const BYTE* block, const Item& item) {
  if (!is_pointer(item)) return std::string(bytes_at(block + item.Offset, property_list::number_size(item.Format)));
  const void* const pointer = pointer_of(block, item);
  if (!pointer) return {};
  if (!has_size_member(item)) return bytes_of(static_cast<LPCWSTR>(pointer));
  DWORD cb = 0;
  std::memcpy(&cb, block + item.Offset + sizeof pointer, sizeof cb);
  return std::string(bytes_at(pointer, cb));
}

void* pointer_of(const BYTE* block, const Item& item) {
  void* pointer = nullptr;
  if (is_pointer(item)) std::memcpy(&pointer, block + item.Offset, sizeof pointer);
  return pointer;
}

void forget_pointer(BYTE* block, const Item& item) {
  if (is_pointer(item)) put_pointer(block, item, nullptr, 0);
}

void free_member(BYTE* block, const Item& item) {
  if (void* const pointer = pointer_of(block, item); pointer && pointer != item.lpDefault) LocalFree(pointer);
  forget_pointer(block, item);
}

void BlockChange::add(const Item& item, const std::string& data) {
  if (!block_ || (is_pointer(item) && member_of(block_, item) == data)) return;
  members_.push_back({&item, local_copy(data), static_cast<DWORD>(data.size())});
}  // NOLINT(clang-analyzer-unix.Malloc): the member owns the copy

void BlockChange::apply() noexcept {
  for (Member& member : members_) {
    free_member(block_, *member.item);
    if (is_pointer(*member.item))
      put_pointer(block_, *member.item, member.data.release(), member.cb);
    else
      std::memcpy(block_ + member.item->Offset, member.data.get(), member.cb);
  }
  members_.clear();
}

}  // namespace clus::resutils
