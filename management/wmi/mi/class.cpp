#include "wmi/mi/class.hpp"

#include <map>
#include <mutex>

#include "cim/metadata.hpp"

namespace clus::wmi::mi {
namespace {

// Marks the MI_ClassDecls of this library: their `provider_ft` holds this variable's address.
const char kOwnDeclaration = 0;

std::vector<Element> elements_of(const cim::NamedValues& qualifiers) {
  std::vector<Element> elements;
  for (const auto& [name, value] : qualifiers)
    if (name != "CIMTYPE") elements.emplace_back(name, cim::type_of_qualifier(value), value);
  return elements;
}

Feature feature_of(const cim::Member& member) {
  Feature feature{{member.name, member.type, {}}, wide(member.refers_to), elements_of(cim::qualifiers_of(member))};
  feature.flags |= kProperty | (member.is_key() ? kKey : 0) | (member.may_be_written() ? 0 : kReadonly);
  return feature;
}

const std::vector<Element>& qualifiers_in(const QualifierSet* set) {
  return *static_cast<const std::vector<Element>*>(required(set).reserved2);
}

constexpr QualifierSetFT kQualifierSetTable{
    .get_qualifier_count = Entry([](auto* set, Number* count) { set_output(count, qualifiers_in(set).size()); }),
    .get_qualifier_at = Entry([](auto* set, Number index, Text* name, Number* type, Number* flags, Value* value) {
      item_at(qualifiers_in(set), index, kNotFound).read(name, value, type, flags);
    }),
    .get_qualifier = Entry([](auto* set, Text name, Number* type, Number* flags, Value* value, Number* index) {
      return set->ft->get_qualifier_at(set, find_named(qualifiers_in(set), name, index), nullptr, type, flags, value);
    })};

void output_qualifiers(QualifierSet* set, const std::vector<Element>& qualifiers) {
  set_output(set, QualifierSet{qualifiers.size(), const_cast<std::vector<Element>*>(&qualifiers), &kQualifierSetTable});
}

void output_feature(const Feature& feature, Text* name, Number* type, Text* reference_class, QualifierSet* qualifiers) {
  feature.read(name, nullptr, type, nullptr);
  set_output(reference_class, text_or_null(feature.reference_class));
  output_qualifiers(qualifiers, feature.qualifiers);
}

const Feature& method_in(const ParameterSet* set) { return *static_cast<const Feature*>(required(set).reserved2); }

constexpr ParameterSetFT kParameterSetTable{
    .get_method_return_type = Entry([](auto* set, Number* type, QualifierSet* qualifiers) {
      output_feature(method_in(set), nullptr, type, nullptr, qualifiers);
    }),
    .get_parameter_count = Entry([](auto* set, Number* count) { set_output(count, method_in(set).parameters.size()); }),
    .get_parameter_at = Entry([](auto* set, Number index, auto... outputs) {
      output_feature(item_at(method_in(set).parameters, index, kNotFound), outputs...);
    }),
    .get_parameter =
        Entry([](auto* set, Text name, Number* type, Text* reference_class, QualifierSet* qualifiers, Number* index) {
          return set->ft->get_parameter_at(set, find_named(method_in(set).parameters, name, index), nullptr, type,
                                           reference_class, qualifiers);
        })};

struct OwnClass : Class {
  DescriptionPtr description;
  std::wstring name_space, server;
};

const Description& described(const Class* self) { return *static_cast<const OwnClass&>(required(self)).description; }

void get_parent(const Class* self, Class** parent) {
  const cim::Texts& ancestors = described(self).type->ancestors;
  if (ancestors.empty()) throw Refusal{kInvalidSuperclass};
  const cim::ClassPtr type =
      cim::make_class({.name = ancestors[0], .ancestors = {ancestors.begin() + 1, ancestors.end()}});
  required(parent) = new_class(description_of(type), self->namespace_name, self->server_name);
}

constexpr ClassFT kClassTable{
    .get_class_name = Entry([](auto* self, Text* name) { set_output(name, described(self).name); }),
    .get_name_space = Entry([](auto* self, Text* name) { set_output(name, required(self).namespace_name); }),
    .get_server_name = Entry([](auto* self, Text* name) { set_output(name, required(self).server_name); }),
    .get_element_count = Entry([](auto* self, Number* count) { set_output(count, described(self).members.size()); }),
    .get_element = Entry([](auto* self, Text name, Value* value, Boolean* exists, Number* type, Text* reference_class,
                            QualifierSet* qualifiers, Number* flags, Number* index) {
      return self->ft->get_element_at(self, find_named(described(self).members, name, index), nullptr, value, exists,
                                      type, reference_class, qualifiers, flags);
    }),
    .get_element_at = Entry([](auto* self, Number index, Text* name, Value* value, Boolean* exists, Number* type,
                               Text* reference_class, QualifierSet* qualifiers, Number* flags) {
      const Feature& member = item_at(described(self).members, index);
      output_feature(member, name, type, reference_class, qualifiers);
      member.read(nullptr, value, nullptr, flags);
      set_output(exists, false);
    }),
    .get_class_qualifier_set =
        Entry([](auto* self, QualifierSet* set) { output_qualifiers(set, described(self).class_qualifiers); }),
    .get_method_count = Entry([](auto* self, Number* count) { set_output(count, described(self).operations.size()); }),
    .get_method_at =
        Entry([](auto* self, Number index, Text* name, QualifierSet* qualifiers, ParameterSet* parameters) {
          const Feature& method = item_at(described(self).operations, index, kMethodNotFound);
          output_feature(method, name, nullptr, nullptr, qualifiers);
          set_output(parameters,
                     ParameterSet{method.parameters.size(), const_cast<Feature*>(&method), &kParameterSetTable});
        }),
    .get_method = Entry([](auto* self, Text name, QualifierSet* qualifiers, ParameterSet* parameters, Number* index) {
      // Look up the method only for its errors, which distinguish an unknown method from one that is not simulated.
      described(self).type->method(narrow(name));
      return self->ft->get_method_at(self, find_named(described(self).operations, name, index), nullptr, qualifiers,
                                     parameters);
    }),
    .get_parent_class_name = Entry([](auto* self, Text* name) {
      return (required(name) = described(self).super_class) ? kOk : kInvalidSuperclass;
    }),
    .get_parent_class = Entry([](auto... arguments) { get_parent(arguments...); }),
    .delete_ = Entry([](Class* self) { delete static_cast<OwnClass*>(self); }),
    .clone = Entry([](auto* self, Class** copy) {
      required(copy) = new_class(described(self).shared_from_this(), self->namespace_name, self->server_name);
    })};

}  // namespace

Description::Description(cim::ClassPtr of)
    : ClassDecl{},
      type(std::move(of)),
      class_name(wide(type->name)),
      parent_name(wide(type->ancestors.empty() ? "" : type->ancestors[0])),
      class_qualifiers(elements_of(cim::qualifiers_of(*type))) {
  flags = kClass | (type->is_association() ? kAssociation : 0);
  name = class_name.c_str();
  size = sizeof(Instance);
  super_class = text_or_null(parent_name);
  provider_ft = &kOwnDeclaration;
  for (const cim::Member& each : type->members) members.push_back(feature_of(each));
  for (const cim::Method& method : type->methods) {
    operations.push_back({{wide(method.name), kUint32}, {}, elements_of(cim::qualifiers_of(method))});
    for (const cim::Member& each : method.parameters) operations.back().parameters.push_back(feature_of(each));
  }
}

// Converts a WMI class to its MI form. The result is cached for classes with keys, because every instance of an
// enumeration needs it.
DescriptionPtr description_of(const cim::ClassPtr& type) {
  if (type->keys().empty()) return std::make_shared<Description>(type);
  static auto* const known = new std::pair<std::mutex, std::map<std::string, DescriptionPtr>>();
  const std::lock_guard lock(known->first);
  DescriptionPtr& last = known->second[type->name];
  if (!last || last->type != type) last = std::make_shared<Description>(type);
  return last;
}

DescriptionPtr own_description(const ClassDecl* declaration) {
  return declaration && declaration->provider_ft == &kOwnDeclaration
             ? static_cast<const Description*>(declaration)->shared_from_this()
             : nullptr;
}

Class* new_class(DescriptionPtr description, Text name_space, Text server) {
  auto* const made = new OwnClass{{&kClassTable, description.get(), {}, {}, {}},
                                  std::move(description),
                                  name_space ? name_space : L"",
                                  server ? server : L""};
  made->namespace_name = text_or_null(made->name_space);
  made->server_name = text_or_null(made->server);
  return made;
}

}  // namespace clus::wmi::mi
