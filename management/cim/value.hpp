#pragma once
// The types and values of CIM.
//
// A Value owns its data, but does not know its CIM type: all unsigned numbers are held in 64 bits, and times as
// strings. The Member has the type, and convert() makes a value fit it. Every value of a client or of the cluster
// passes through convert(). All functions are pure. Strings are UTF-8.
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace clus::cim {

// CIMTYPE_ENUMERATION.
enum class Scalar {
  Sint32 = 3,
  String = 8,
  Boolean = 11,
  Object = 13,
  Uint8 = 17,
  Uint16 = 18,
  Uint32 = 19,
  Sint64 = 20,
  Uint64 = 21,
  DateTime = 101,
  Reference = 102,
};

struct Type {
  Scalar scalar = Scalar::String;
  bool is_array = false;
  bool operator==(const Type&) const = default;
};

// As in MOF: "uint32", "string[]".
std::string name_of(Type type);
std::optional<Type> type_named(std::string_view name);

struct Instance;
using InstancePtr = std::shared_ptr<const Instance>;
using Instances = std::vector<InstancePtr>;  // only methods return them
using Texts = std::vector<std::string>;
using Numbers = std::vector<std::uint32_t>;

// A time is text, "20260131235959.000000+000", always in UTC. A reference is an instance that has only its keys.
using Value = std::variant<std::monostate, bool, std::int64_t, std::uint64_t, std::string, Texts, Numbers, InstancePtr,
                           Instances>;

inline bool is_null(const Value& value) { return value.index() == 0; }
inline Value unsigned_value(std::uint64_t number) { return number; }

// Returns nothing for a value that the type cannot hold. -1 and 4294967295 are the same 32 bits.
std::optional<Value> convert(Value value, Type type);

// Takes 100-nanosecond intervals since 1601.
std::string time_of_filetime(std::uint64_t ticks);

// Takes decimal digits with a sign and a fraction, or hexadecimal ones after 0x.
std::optional<long double> read_number(std::string_view text);

}  // namespace clus::cim
