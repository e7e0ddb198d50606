// Security descriptors as they are kept, damaged in every way, and as callers pass them. What a caller passes has no size and is
// trusted, so here it is one that holds within its bounds: nothing beyond them may be read of it.
#include "api/security/security_descriptor.hpp"

#include <cstring>
#include <memory>

#include "input.hpp"

using namespace clus;
using namespace clus::api;
using clus::fuzz::require;

namespace {

constexpr std::uint16_t kSelfRelative = 0x8000;

// The same bytes, ending where their memory ends.
class Exact {
 public:
  explicit Exact(std::string_view bytes) : bytes_(new char[bytes.size()]), size_(bytes.size()) {
    std::memcpy(bytes_.get(), bytes.data(), size_);
  }
  std::string_view view() const { return {bytes_.get(), size_}; }
  char* data() const { return bytes_.get(); }

 private:
  std::unique_ptr<char[]> bytes_;
  std::size_t size_;
};

struct Absolute {
  std::uint8_t revision = 1, reserved = 0;
  std::uint16_t control = 0;
  char *owner = nullptr, *group = nullptr, *sacl = nullptr, *dacl = nullptr;
};

// Each part of one block in memory of its own.
class Parts {
 public:
  explicit Parts(std::string_view block) {
    SECURITY_DESCRIPTOR_RELATIVE head;
    std::memcpy(&head, block.data(), sizeof head);
    absolute_.control = static_cast<std::uint16_t>(head.Control & ~kSelfRelative);
    const auto sid = [&](DWORD at) { return at == 0 ? nullptr : keep(block.substr(at, 8 + 4 * static_cast<unsigned char>(block[at + 1]))); };
    const auto acl = [&](DWORD at, std::uint16_t present) {
      if (at == 0 || (head.Control & present) == 0) return static_cast<char*>(nullptr);
      std::uint16_t size = 0;
      std::memcpy(&size, block.data() + at + 2, sizeof size);
      return keep(block.substr(at, size));
    };
    absolute_.owner = sid(head.Owner);
    absolute_.group = sid(head.Group);
    absolute_.dacl = acl(head.Dacl, 0x0004);
    absolute_.sacl = acl(head.Sacl, 0x0010);
  }
  PSECURITY_DESCRIPTOR get() { return &absolute_; }

 private:
  char* keep(std::string_view part) {
    kept_[count_] = std::make_unique<Exact>(part);
    return kept_[count_++]->data();
  }

  Absolute absolute_;
  std::unique_ptr<Exact> kept_[4];
  std::size_t count_ = 0;
};

void check_replaced(const Exact& kept, PSECURITY_DESCRIPTOR given, const std::string& expected, SECURITY_INFORMATION parts) {
  const auto replaced = replace_parts(kept.view(), given, parts);
  if (!replaced) return;                       // an owner or a group that is asked for is missing
  const auto selected = select_parts(*replaced, parts);
  require(static_cast<bool>(selected), "what was replaced can be read");
  require(*selected == expected, "what was replaced is what was given");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzz::Input input(data, size);
  const SECURITY_INFORMATION parts = input.byte() & kSecurityParts;
  const bool defaults = (input.byte() & 1) != 0;
  Exact given(input.bytes());
  const Exact kept(defaults ? default_descriptor() : input.rest());

  const auto selected = select_parts(kept.view(), parts);
  if (selected) {
    const auto again = select_parts(Exact(*selected).view(), parts);
    require(again && *again == *selected, "selecting again changes nothing");
  }
  if (!select_parts(given.view(), kSecurityParts)) return 0;
  given.data()[0] = 1;
  given.data()[3] = static_cast<char>(given.data()[3] | kSelfRelative >> 8);
  const auto expected = select_parts(given.view(), parts);
  if (!expected || !select_parts(given.view(), kSecurityParts)) return 0;    // a part lies over the head
  check_replaced(kept, given.data(), *expected, parts);
  check_replaced(kept, Parts(given.view()).get(), *expected, parts);
  return 0;
}
