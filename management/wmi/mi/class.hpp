#pragma once
// MI_Class.
//
// A Description never changes, so classes and instances share it between threads. The strings and sets that a client
// reads from a class point into it, and are valid until that class is deleted.
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

// A property, a method or a parameter.
struct Feature : Element {
  std::wstring reference_class{};
  std::vector<Element> qualifiers{};
  std::vector<Feature> parameters{};
};

// Its MI_ClassDecl has only the name: the rest is reached through the functions.
struct Description : ClassDecl, std::enable_shared_from_this<Description> {
  explicit Description(cim::ClassPtr of);

  const cim::ClassPtr type;
  const std::wstring class_name, parent_name;
  std::vector<Element> class_qualifiers;
  std::vector<Feature> members, operations;
};

using DescriptionPtr = std::shared_ptr<const Description>;

DescriptionPtr description_of(const cim::ClassPtr& type);
DescriptionPtr own_description(const ClassDecl* declaration);  // null for that of the system

// The caller deletes it through its table.
Class* new_class(DescriptionPtr description, Text name_space, Text server);

}  // namespace clus::wmi::mi
