#pragma once
// System calls on file descriptors. Failures are thrown as std::system_error.
#include <unistd.h>

#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <system_error>

#include "base/descriptor.hpp"

namespace clus::runner::network {

// Returns the result of a system call, or throws std::system_error if it is negative.
template <class Number>
Number checked(Number result, const char* call) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), call);
  return result;
}

inline std::string read_all(const Descriptor& file) {
  std::string text;
  std::array<char, 16'384> piece{};
  while (const auto size = checked(::pread(*file, piece.data(), piece.size(), std::ssize(text)), "read"))
    text.append(piece.data(), static_cast<std::size_t>(size));
  return text;
}

inline void write_at(const Descriptor& file, std::size_t offset, std::string_view text) {
  for (std::size_t done = 0; done < text.size();)
    done += static_cast<std::size_t>(
        checked(::pwrite(*file, text.data() + done, text.size() - done, static_cast<off_t>(offset + done)), "write"));
}

}  // namespace clus::runner::network
