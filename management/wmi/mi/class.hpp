#pragma once
// Implements MI_Class.
//
// A Description is immutable, so classes and instances share it between threads. The strings and sets that a client
// reads from an MI_Class point into its Description, and stay valid until that MI_Class is deleted.
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

// The declaration of a property, method or parameter in an MI class.
struct Feature : Element {
  std::wstring reference_class{};
  std::vector<Element> qualifiers{};
  std::vector<Feature> parameters{};
};

// A WMI class definition in MI's types. The member arrays of the MI_ClassDecl base stay empty; clients read the members
// through the MI_Class functions.
struct Description : ClassDecl, std::enable_shared_from_this<Description> {
  explicit Description(cim::ClassPtr of);

  const cim::ClassPtr type;
  const std::wstring class_name, parent_name;
  std::vector<Element> class_qualifiers;
  std::vector<Feature> members, operations;
};

using DescriptionPtr = std::shared_ptr<const Description>;

DescriptionPtr description_of(const cim::ClassPtr& type);
// Downcasts an MI_ClassDecl to this library's Description. Returns null if this library did not create it.
DescriptionPtr own_description(const ClassDecl* declaration);

// Creates an MI_Class, which the caller must free with MI_Class_Delete.
Class* new_class(DescriptionPtr description, Text name_space, Text server);

}  // namespace clus::wmi::mi
