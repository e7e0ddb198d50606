#pragma once
// The classes of classes.tsv. Names of classes, members and methods ignore case.
//
// A Class is immutable and shared, so any thread may use it. One name can have several forms: the whole class of the
// table, and copies without the members that a release lacks or a query has not selected. So compare classes by name,
// and use the index of a member only with the form that it came from.
#include <algorithm>
#include <functional>
#include <span>

#include "cim/failure.hpp"
#include "cim/value.hpp"

namespace clus::cim {

inline constexpr char kNamespace[] = "root\\MSCluster", kRootNamespace[] = "root", kComputerNamespace[] = "root\\cimv2";
inline constexpr char kNamespacesClass[] = "__NAMESPACE";  // the one class of root

bool same_name(std::string_view a, std::string_view b);

// Takes both kinds of slashes.
bool is_namespace(std::string given, std::string_view name);

// Where the value of a member comes from.
enum class Origin { Key, Read, Common, Null };

// A property, or a parameter of a method.
struct Member {
  std::string name{};
  Type type{};
  Origin origin = Origin::Common;
  std::string refers_to{};  // a class
  std::uint32_t since = 0;  // the first build of Windows that has it
  int position = -1;        // of a parameter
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
  ClassPtr input{}, output{};  // the latter has ReturnValue, if the method has one
};

struct Class {
  std::string name{};
  std::vector<Member> members{};  // the keys come first
  Texts ancestors{};              // from its superclass upward
  std::vector<Method> methods{};
  Texts unsupported_methods{};
  std::uint32_t since = 0;

  std::span<const Member> keys() const;
  bool is_association() const { return !members.empty() && members[0].type.scalar == Scalar::Reference; }
  bool is_a(std::string_view class_name) const;
  const char* name_space() const;
  std::optional<std::size_t> find(std::string_view member) const;

  // These throw a Failure for an unknown name.
  std::size_t index_of(std::string_view member) const;
  const Method& method(std::string_view method_name) const;
};

ClassPtr make_class(Class type);

// Returns the class itself if all its members are kept.
ClassPtr with_members(const ClassPtr& type, const std::function<bool(const Member&)>& keeps);

const std::vector<ClassPtr>& all_classes();          // without those of a computer
const ClassPtr& class_named(std::string_view name);  // throws a Failure

// Returns whether it is one of the classes of root\cimv2 that a simulated computer has.
bool is_computer_class(std::string_view name);

// Also takes the name of a superclass.
void require_class(std::string_view name);

}  // namespace clus::cim
