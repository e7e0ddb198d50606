#pragma once
// Accesses parameter blocks: the caller's structures whose members hold the values of a property table's properties.
#include "resutils/table.hpp"

namespace clus::resutils {

// Returns the value of the property `item` in a parameter block, as bytes, following a pointer member. A null pointer
// gives an empty string.
std::string member_of(const BYTE* block, const Item& item);

// Returns the pointer that a parameter block holds for the property `item`, or null if the property is a number.
void* pointer_of(const BYTE* block, const Item& item);

// Sets a pointer member of the block to null, without freeing the memory.
void forget_pointer(BYTE* block, const Item& item);

// Updates several members of a parameter block, all or nothing. add() may throw std::bad_alloc but does not touch the
// block, and apply() cannot fail.
class BlockChange {
 public:
  explicit BlockChange(BYTE* block) : block_(block) {}  // with a null block, add() and apply() do nothing

  // Prepares a new value for the property `item`, which apply() then stores in the parameter block. An unchanged string
  // or buffer is not reallocated, because other threads may be using it.
  void add(const Item& item, const std::string& data);
  void apply() noexcept;

 private:
  struct Member {
    const Item* item = nullptr;
    Local data;
    DWORD cb = 0;
  };
  BYTE* block_;
  std::vector<Member> members_;
};

// Frees the memory of a pointer member, unless it points to the table's default value, and sets the member to null.
void free_member(BYTE* block, const Item& item);

}  // namespace clus::resutils
