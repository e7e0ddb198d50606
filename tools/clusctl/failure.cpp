#include "failure.hpp"

#include <cstdlib>
#include <utility>

#include "text.h"
extern "C" {
#include "error_text.h"
}

namespace clusctl {

Failure failure(DWORD code, std::string hint) {
  char* text = describe_error(code);
  Failure result{kFailed, text, std::move(hint), code};
  std::free(text);
  return result;
}

Failure failure_for(DWORD code, const char* cause) {
  char* text = describe_cause(code, cause);
  Failure result{kFailed, text, {}, code};
  std::free(text);
  return result;
}

void check(DWORD code) {
  if (code != ERROR_SUCCESS) throw failure(code);
}

}  // namespace clusctl
