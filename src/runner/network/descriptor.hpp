#pragma once
// File descriptors and the calls that take them. Failures are thrown as std::system_error.
#include <unistd.h>

#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <system_error>

namespace clus::runner::network {

// Returns the result of a system call that has worked.
template <class Number>
Number checked(Number result, const char* call) {
  if (result < 0) throw std::system_error(errno, std::generic_category(), call);
  return result;
}

class Descriptor {
 public:
  Descriptor(int opened, const char* call) : descriptor_(checked(opened, call)) {}
  ~Descriptor() { ::close(descriptor_); }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;

  int operator*() const { return descriptor_; }

  std::string read_all() const {
    std::string text;
    std::array<char, 16'384> piece{};
    while (const auto size = checked(::pread(descriptor_, piece.data(), piece.size(), std::ssize(text)), "read"))
      text.append(piece.data(), static_cast<std::size_t>(size));
    return text;
  }

  void write_at(std::size_t offset, std::string_view text) const {
    for (std::size_t done = 0; done < text.size();)
      done += static_cast<std::size_t>(checked(
          ::pwrite(descriptor_, text.data() + done, text.size() - done, static_cast<off_t>(offset + done)), "write"));
  }

 private:
  const int descriptor_;
};

}  // namespace clus::runner::network
