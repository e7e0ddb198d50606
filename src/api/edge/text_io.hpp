#pragma once
// Texts across the border: UTF-16 of the caller, UTF-8 inside.
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"
#include "clusapi.h"

namespace clus::api {

// The text of a caller. InvalidParameter: null; InvalidName: no terminator within `limit` characters, or an unpaired
// surrogate. No character behind the limit is read.
Result<std::string> read_text(LPCWSTR text, std::size_t limit);

inline constexpr std::size_t kNameLimit = 1024;   // characters that are looked at, whatever a name may have
inline constexpr std::size_t kPathLimit = 32'767;   // characters of a path
inline constexpr std::size_t kExpressionLimit = 32'767;   // characters of a dependency expression

// Stores the length of `text` in characters, without its terminator, and the text when it fits. MoreData: the buffer is
// null or too small, and unchanged.
Status copy_out(std::string_view text, LPWSTR buffer, LPDWORD count);

// The same where a page lets the buffer be null: then the length is stored, if there is a count, and that is a success.
// InvalidParameter: a buffer without a count.
Status copy_out_optional(std::string_view text, LPWSTR buffer, LPDWORD count);

// Texts one behind the other, each with its terminator, and one more at the end. `bytes`: capacity, then what all of it
// takes, terminators and all. MoreData: the buffer is null or too small, and unchanged.
Status copy_out_list(const std::vector<std::string>& texts, LPWSTR buffer, LPDWORD bytes);

// The text into a field of `capacity` characters, cut to fit, always terminated.
void copy_field(std::string_view text, WCHAR* field, std::size_t capacity);

// A reason that a caller gives goes to the log; for null the handler is asked that the program has installed, if any. `handle` is the
// first argument of the function. For use outside of the guard of the function.
void log_reason(const char* function, HANDLE handle, CLUSTER_OBJECT_TYPE type, LPCWSTR reason) noexcept;

inline void log_reason(const char* function, HCLUSTER handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_CLUSTER, reason);
}
inline void log_reason(const char* function, HNODE handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_NODE, reason);
}
inline void log_reason(const char* function, HGROUP handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_GROUP, reason);
}
inline void log_reason(const char* function, HGROUPSET handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_GROUPSET, reason);
}
inline void log_reason(const char* function, HRESOURCE handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_RESOURCE, reason);
}
inline void log_reason(const char* function, HNETWORK handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_NETWORK, reason);
}
inline void log_reason(const char* function, HNETINTERFACE handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_NETWORK_INTERFACE, reason);
}
inline void log_reason(const char* function, HKEY handle, LPCWSTR reason) noexcept {
  log_reason(function, handle, CLUSTER_OBJECT_TYPE_REGISTRY, reason);
}

}  // namespace clus::api
