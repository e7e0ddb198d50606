#pragma once
// The WMI classes that classes.tsv defines. Names of classes, members and methods are case-insensitive.
//
// A Class is immutable and shared, so any thread may use it. One class can have several variants: the full definition,
// and copies without the members that a Windows release lacks or a query did not select. So compare classes by name,
// and use a member's index only with the variant that it came from.
#include <algorithm>
#include <functional>
#include <span>

#include "cim/failure.hpp"
#include "cim/value.hpp"

namespace clus::cim {

inline constexpr char kNamespace[] = "root\\MSCluster", kRootNamespace[] = "root", kComputerNamespace[] = "root\\cimv2";
inline constexpr char kNamespacesClass[] = "__NAMESPACE";  // lists child namespaces; the only class served in `root`

bool same_name(std::string_view a, std::string_view b);

// Returns whether `given` names the namespace `name`. Accepts "/" for "\", and ignores case and outer slashes.
bool is_namespace(std::string given, std::string_view name);

// Where the value of a WMI property comes from. Key (a key property) and Read: code that is specific to the class.
// Common: the cluster object's common property of the same name. Null: not simulated, so always null.
enum class Origin { Key, Read, Common, Null };

// A property of a WMI class, or a parameter of a method.
struct Member {
  std::string name{};
  Type type{};
  Origin origin = Origin::Common;
  std::string refers_to{};  // for a reference: the name of the referenced class
  std::uint32_t since = 0;  // the first Windows build that has this member
  int position = -1;        // for a parameter: its index in the method's signature
  bool is_in = false, is_out = false;

  bool is_key() const { return origin == Origin::Key; }
  bool may_be_written() const { return origin == Origin::Common || type.scalar == Scalar::Object; }
};

struct Class;
using ClassPtr = std::shared_ptr<const Class>;

struct Method {
  std::string name{};
  bool is_static = false;
  std::vector<Member> parameters{};
  ClassPtr input{}, output{};  // the in and out parameters as classes; `output` includes any ReturnValue
};

struct Class {
  std::string name{};
  std::vector<Member> members{};  // key properties come first
  Texts ancestors{};              // superclass names, nearest first
  std::vector<Method> methods{};
  Texts unsupported_methods{};
  std::uint32_t since = 0;

  std::span<const Member> keys() const;
  bool is_association() const { return !members.empty() && members[0].type.scalar == Scalar::Reference; }
  bool is_a(std::string_view class_name) const;
  const char* name_space() const;
  std::optional<std::size_t> find(std::string_view member) const;

  // These look up a member or a method by name, and throw a Failure if there is none.
  std::size_t index_of(std::string_view member) const;
  const Method& method(std::string_view method_name) const;
};

ClassPtr make_class(Class type);

// Returns a copy of the class with only the members that `keeps` accepts, or `type` itself if it accepts all.
ClassPtr with_members(const ClassPtr& type, const std::function<bool(const Member&)>& keeps);

const std::vector<ClassPtr>& all_classes();          // returns the WMI classes of classes.tsv, without Win32_*
const ClassPtr& class_named(std::string_view name);  // throws a Failure for an unknown or unsupported class

// Returns whether `name` is one of the root\cimv2 classes that simulated computers have, such as Win32_Service.
bool is_computer_class(std::string_view name);

// Throws a Failure unless `name` is a supported class or one of the abstract superclasses.
void require_class(std::string_view name);

}  // namespace clus::cim
