#pragma once
// What a C program has passed as an enumeration: any number, also one that C++ takes for impossible.
#include <cstdint>
#include <cstring>

namespace clus::api {

template <class Enumeration>
std::uint32_t number_of(const Enumeration& given) {
  static_assert(sizeof given == sizeof(std::uint32_t));
  std::uint32_t number;
  std::memcpy(&number, &given, sizeof number);
  return number;
}

}  // namespace clus::api
