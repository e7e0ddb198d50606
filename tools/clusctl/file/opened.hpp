#pragma once
// An open object of any sort, through Microsoft's functions alone.
#include <optional>

#include "../properties.hpp"
#include "description.hpp"
#include "registry.hpp"
extern "C" {
#include "error_text.h"
}

// Finds a function that older versions of Windows lack; null: this one does. To import it would keep clusctl.exe from
// starting there.
#define NEWER_FUNCTION(name) reinterpret_cast<decltype(&(name))>(find_own_function(#name))

namespace clusctl::file {

struct CloseSet {
  using pointer = HGROUPSET;
  void operator()(HGROUPSET set) const { NEWER_FUNCTION(CloseClusterGroupSet)(set); }
};
using GroupSet = std::unique_ptr<HGROUPSET, CloseSet>;

// Failures are thrown.
class Opened {
 public:
  Opened(HCLUSTER cluster, Sort sort, const std::string& name);  // an interface by its own name

  HNODE node() const { return target_->node(); }
  HGROUP group() const { return target_->group(); }
  HRESOURCE resource() const { return target_->resource(); }
  HGROUPSET set() const { return set_.get(); }
  OpenKey key(REGSAM access) const;

  // The codes are CLCTL_*. A group also takes the whole codes that the header files under group sets.
  DWORD send(DWORD code, std::string input) const;
  DWORD ask(DWORD code, std::string& answer) const;
  std::string answer(DWORD code) const;
  std::string text(DWORD code) const;
  Settings properties(DWORD code) const;

 private:
  DWORD control(DWORD code, void* in, DWORD cb_in, void* out, DWORD cb_out, DWORD* cb_told) const;

  HCLUSTER cluster_;
  Sort sort_;
  std::string name_;
  std::optional<Target> target_;
  GroupSet set_;
};

Settings settings_in(std::string_view bytes);  // of a property list
std::string owner_of(HGROUP group);
std::string group_of(HRESOURCE resource);

}  // namespace clusctl::file
