#pragma once
// Resolves the call sites of findings to functions, files and lines. Uses DbgHelp on Windows, addr2line elsewhere, and
// mingw_symbols.hpp for MinGW programs. Not thread-safe, because neither the cache nor DbgHelp is.
#include "explore/mingw_symbols.hpp"
#include "explore/trial.hpp"

namespace clusctl::explore {

class Places {
 public:
  // Sets the finding's source location and its ID, which is KIND:FUNCTION:CALLER:FILE:LINE without the unknown parts.
  void locate(Finding& finding);

 private:
  SourcePlace source_of(const Json& place);

  std::map<std::string, SourcePlace> known_;
  bool has_warned_ = false;
};

}  // namespace clusctl::explore
