#include "failure.hpp"

#include <cstdlib>
#include <utility>

#include "text.h"
extern "C" {
#include "error_text.h"
}

namespace clusctl {

Failure failure(DWORD code, std::string hint) {
  char* cause = error_cause(nullptr);
  Failure result = failure_for(code, cause);
  std::free(cause);
  result.hint = std::move(hint);
  return result;
}

Failure failure_for(DWORD code, const char* cause) {
  char *text = describe_cause(code, cause), *meaning = error_meaning(code);
  Failure result{kFailed, text, {}, code, cause ? cause : meaning};
  std::free(text);
  std::free(meaning);
  return result;
}

void check(DWORD code) {
  if (code != ERROR_SUCCESS) throw failure(code);
}

}  // namespace clusctl
