#pragma once
// Accesses parameter blocks: the caller's structures whose members hold the values of a property table's properties.
#include "resutils/table.hpp"

namespace clus::resutils {

// Returns the bytes of the block member for `item`. A null pointer member gives an empty string.
std::string member_of(const BYTE* block, const Item& item);

// Returns the pointer in the block member for `item`, or null if the member is a number.
void* pointer_of(const BYTE* block, const Item& item);

// Sets a pointer member of the block to null, without freeing the memory.
void forget_pointer(BYTE* block, const Item& item);

// Updates several members of a parameter block, all or nothing. add() may throw std::bad_alloc but does not touch the
// block, and apply() cannot fail.
class BlockChange {
 public:
  explicit BlockChange(BYTE* block) : block_(block) {}  // with a null block, add() and apply() do nothing

  // Stages new data for a member. A pointer member whose data is unchanged keeps its pointer, which other threads may
  // be using.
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
