#pragma once
// The binary encoding of the requests and answers in protocol.hpp.
//
//   number, flag, enumeration   a varint of up to 64 bits: 7 bits per byte, lowest first; the high bit means "more"
//   bytes, list                 the length, then each item
//   optional                    a flag, then the value if there is one
//   variant                     the index, then the value
//   structure                   its members, in the order of fields()
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>
#include <type_traits>
#include <variant>

#include "store/remote/protocol.hpp"

namespace clus::store::remote {

class Encoder {
 public:
  std::string bytes;

  void write(const std::string& text) {
    write(text.size());
    bytes += text;
  }
  template <class T>
  void write(const std::vector<T>& list) {
    write(list.size());
    for (const T& item : list) write(item);
  }
  template <class T>
  void write(const std::optional<T>& value) {
    write(value.has_value());
    if (value) write(*value);
  }
  template <class... T>
  void write(const std::variant<T...>& value) {
    write(value.index());
    std::visit([this](const auto& chosen) { this->write(chosen); }, value);
  }
  template <class T>
  void write(const T& value) {
    if constexpr (std::is_scalar_v<T>) {
      auto rest = static_cast<std::uint64_t>(value);
      for (; rest >= 0x80; rest >>= 7) bytes += static_cast<char>(0x80 | (rest & 0x7F));
      bytes += static_cast<char>(rest);
    } else if constexpr (!std::is_empty_v<T>) {
      std::apply([this](const auto&... field) { (this->write(field), ...); }, fields(const_cast<T&>(value)));
    }
  }
};

// Decodes values from the wire format. Each read() returns false if the remaining bytes are not a valid value of its
// type.
class Decoder {
 public:
  Decoder(std::string_view bytes, std::size_t longest_list) : rest_(bytes), longest_list_(longest_list) {}
  std::string_view rest() const noexcept { return rest_; }

  bool read(std::string& text) {
    std::size_t size = 0;
    if (!read(size) || size > rest_.size()) return false;
    text = rest_.substr(0, size);
    rest_.remove_prefix(size);
    return true;
  }
  template <class T>
  bool read(std::vector<T>& list) {
    std::size_t size = 0;
    if (!read(size) || size > longest_list_) return false;
    while (list.size() < size) {
      if (!read(list.emplace_back())) return false;
    }
    return true;
  }
  template <class T>
  bool read(std::optional<T>& value) {
    bool is_there = false;
    return read(is_there) && (!is_there || read(value.emplace()));
  }
  template <class... T>
  bool read(std::variant<T...>& value) {
    std::size_t index = 0, each = 0;
    return read(index) && ((each++ == index && read(value.template emplace<T>())) || ...);
  }
  template <class T>
  bool read(T& value) {
    if constexpr (std::is_scalar_v<T>) {
      const std::optional<std::uint64_t> found = number();
      if (!found) return false;
      value = static_cast<T>(*found);
      if constexpr (std::is_enum_v<T>) return *found <= static_cast<std::uint64_t>(last_of(value));
      return static_cast<std::uint64_t>(value) == *found;
    } else if constexpr (std::is_empty_v<T>) {
      return true;
    } else {
      return std::apply([this](auto&... field) { return (this->read(field) && ...); }, fields(value));
    }
  }

 private:
  std::optional<std::uint64_t> number() {
    std::uint64_t value = 0;
    for (unsigned shift = 0; shift < 64 && !rest_.empty(); shift += 7) {
      const auto byte = static_cast<unsigned char>(rest_.front());
      rest_.remove_prefix(1);
      value |= std::uint64_t{byte & 0x7Fu} << shift;
      if (byte < 0x80) return value;
    }
    return std::nullopt;
  }

  std::string_view rest_;
  const std::size_t longest_list_;
};

template <class... T>
std::string to_wire(const T&... values) {
  Encoder encoder;
  (encoder.write(values), ...);
  return std::move(encoder.bytes);
}

// Decodes a T. Fails with BadStubData unless the bytes are exactly one valid T.
template <class T>
Result<T> from_wire(std::string_view bytes, std::size_t longest_list = std::numeric_limits<std::size_t>::max()) {
  T value{};
  Decoder decoder(bytes, longest_list);
  if (!decoder.read(value) || !decoder.rest().empty()) return Error::BadStubData;
  return value;
}

}  // namespace clus::store::remote
