// With MinGW, a thread_local variable leaks its TLS slot and its memory when the library is unloaded. This file
// therefore allocates its own slot, and keeps a list of all threads' blocks in order to free them.
#include <windows.h>

#include <atomic>

#include "base/cause_storage.hpp"

namespace clus::cause {

namespace {

struct Block {
  Causes causes;
  Block* previous;
  Block* next;
};

constinit SRWLOCK lock = SRWLOCK_INIT;
constinit Block* blocks = nullptr;  // head of the list of all threads' blocks; guarded by `lock`
constinit std::atomic<DWORD> slot{TLS_OUT_OF_INDEXES};

bool take_slot() {
  AcquireSRWLockExclusive(&lock);
  if (slot == TLS_OUT_OF_INDEXES) slot = TlsAlloc();
  ReleaseSRWLockExclusive(&lock);
  return slot != TLS_OUT_OF_INDEXES;
}

Block* block_of_thread() {
  const DWORD taken = slot.load(std::memory_order_relaxed);
  return taken == TLS_OUT_OF_INDEXES ? nullptr : static_cast<Block*>(TlsGetValue(taken));
}

void enlist(Block* block) {
  AcquireSRWLockExclusive(&lock);
  block->next = blocks;
  if (blocks) blocks->previous = block;
  blocks = block;
  ReleaseSRWLockExclusive(&lock);
}

void strike(Block* block) {
  AcquireSRWLockExclusive(&lock);
  (block->previous ? block->previous->next : blocks) = block->next;
  if (block->next) block->next->previous = block->previous;
  ReleaseSRWLockExclusive(&lock);
}

}  // namespace

Causes* causes_of_thread() noexcept {
  Block* const block = block_of_thread();
  return block ? &block->causes : nullptr;
}

Causes* make_causes_of_thread() noexcept {
  if (Causes* const causes = causes_of_thread()) return causes;
  if (!take_slot()) return nullptr;
  auto* const block = static_cast<Block*>(HeapAlloc(GetProcessHeap(), HEAP_ZERO_MEMORY, sizeof(Block)));
  if (!block) return nullptr;
  if (!TlsSetValue(slot, block)) {
    HeapFree(GetProcessHeap(), 0, block);
    return nullptr;
  }
  enlist(block);
  return &block->causes;
}

void end_thread() noexcept {
  Block* const block = block_of_thread();
  if (!block) return;
  TlsSetValue(slot, nullptr);
  strike(block);
  HeapFree(GetProcessHeap(), 0, block);
}

void end_all() noexcept {
  while (Block* const block = blocks) {
    blocks = block->next;
    HeapFree(GetProcessHeap(), 0, block);
  }
  const DWORD taken = slot.exchange(TLS_OUT_OF_INDEXES);
  if (taken != TLS_OUT_OF_INDEXES) TlsFree(taken);
}

}  // namespace clus::cause
