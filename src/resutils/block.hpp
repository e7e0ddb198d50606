#pragma once
// Parameter blocks: a caller's structure that has the values of a table's properties as its members.
#include "resutils/table.hpp"

namespace clus::resutils {

// Returns the data of a member. A null pointer is none.
std::string member_of(const BYTE* block, const Item& item);

// Returns what a member points to; null for a number.
void* pointer_of(const BYTE* block, const Item& item);

// Makes a member that is a pointer null, and frees nothing.
void forget_pointer(BYTE* block, const Item& item);

// Changes members all together. Only add() can fail, for want of memory, and it leaves the block alone.
class BlockChange {
 public:
  explicit BlockChange(BYTE* block) : block_(block) {}  // null: nothing is changed

  // A member that has this data keeps its pointer, which other threads may be using.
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

// Frees what a member points to, unless that is the table's own default.
void free_member(BYTE* block, const Item& item);

}  // namespace clus::resutils
