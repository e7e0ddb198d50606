#pragma once
// Turns the places of calls into functions, files and lines: by DbgHelp on Windows, and by addr2line elsewhere.
// Programs of MinGW are read by mingw_symbols.hpp on both.
// Runs owns it, and calls it under its mutex: neither the cache nor DbgHelp is thread-safe.
#include "explore/mingw_symbols.hpp"
#include "explore/trial.hpp"

namespace clusctl::explore {

class Places {
 public:
  // Gives the finding its `place` and its `id`, which is KIND:FUNCTION:CALLER:FILE:LINE without the unknown parts.
  void locate(Finding& finding);

 private:
  SourcePlace source_of(const Json& place, bool reads_mingw);

  std::map<std::string, SourcePlace> known_, known_of_mingw_;
  bool has_warned_ = false;
};

}  // namespace clusctl::explore
