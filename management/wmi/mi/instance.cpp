#include "wmi/mi/instance.hpp"

namespace clus::wmi::mi {
namespace {

struct OwnInstance : Instance {
  explicit OwnInstance(DescriptionPtr of, std::vector<Element> its_elements = {});

  void set_place(Text its_server, Text its_namespace) {
    server_name = text_or_null(server = its_server ? its_server : L"");
    name_space = text_or_null(space = its_namespace ? its_namespace : L"");
  }

  const DescriptionPtr description;
  std::vector<Element> elements;
  std::wstring server, space;
};

OwnInstance& own(const Instance* self) {
  return const_cast<OwnInstance&>(static_cast<const OwnInstance&>(required(self)));
}

// Implements MI_Instance_SetElementAt. The value is always copied. Even with MI_FLAG_ADOPT the original is not freed,
// because its allocator is unknown.
void set_at(Instance* self, Number index, const Value* value, Number type, Number flags) {
  Element& element = item_at(own(self).elements, index);
  const bool is_null = value == nullptr || (flags & kNull) != 0;
  if (!is_null && type != element.type) throw Refusal{kTypeMismatch};
  element.assign(is_null ? nullptr : value);
  element.flags |= flags & kNotModified;
}

void add_element(Instance* self, Text name, const Value* value, Number type, Number flags) {
  auto& elements = own(self).elements;
  const Number index = find_named(elements, name);
  if (index < elements.size()) throw Refusal{kAlreadyExists};
  elements.emplace_back(&required(name), type, flags & ~(kBorrow | kAdopt));
  set_at(self, index, value, type, flags);
}

void get_class(const Instance* self, Class** found) {
  DescriptionPtr description = own(self).description;
  if (description->members.size() < own(self).elements.size()) {
    const auto grown = std::make_shared<Description>(description->type);
    for (const Element& each : std::span(own(self).elements).subspan(grown->members.size()))
      grown->members.push_back({{each.name, each.type, each.flags}});
    description = grown;
  }
  required(found) = new_class(description, self->name_space, self->server_name);
}

constexpr InstanceFT kInstanceTable{
    .clone = Entry([](auto* self, Instance** copy) {
      required(copy) = new OwnInstance(own(self).description, own(self).elements);
      own(*copy).set_place(self->server_name, self->name_space);
    }),
    .destruct = Entry([](auto* self) { own(self).elements.clear(); }),
    .delete_ = Entry([](auto* self) { delete &own(self); }),
    .is_a = Entry([](auto* self, const ClassDecl* other, Boolean* is) {
      set_output(is, own(self).description->type->is_a(narrow(required(other).name)));
    }),
    .get_class_name = Entry([](auto* self, Text* name) { set_output(name, own(self).class_decl->name); }),
    .set_name_space = Entry([](auto* self, Text name) { own(self).set_place(self->server_name, name); }),
    .get_name_space = Entry([](auto* self, Text* name) { set_output(name, own(self).name_space); }),
    .get_element_count = Entry([](auto* self, Number* count) { set_output(count, own(self).elements.size()); }),
    .add_element = Entry([](auto... arguments) { add_element(arguments...); }),
    .set_element = Entry(
        [](auto* self, Text name, auto... value) { set_at(self, find_named(own(self).elements, name), value...); }),
    .set_element_at = Entry([](auto... arguments) { set_at(arguments...); }),
    .get_element = Entry([](auto* self, Text name, Value* value, Number* type, Number* flags, Number* index) {
      item_at(own(self).elements, find_named(own(self).elements, name, index)).read(nullptr, value, type, flags);
    }),
    .get_element_at =
        Entry([](auto* self, Number index, auto... outputs) { item_at(own(self).elements, index).read(outputs...); }),
    .clear_element =
        Entry([](auto* self, Text name) { set_at(self, find_named(own(self).elements, name), nullptr, 0, 0); }),
    .clear_element_at = Entry([](auto* self, Number index) { set_at(self, index, nullptr, 0, 0); }),
    .get_server_name = Entry([](auto* self, Text* name) { set_output(name, own(self).server_name); }),
    .set_server_name = Entry([](auto* self, Text name) { own(self).set_place(name, self->name_space); }),
    .get_class = Entry([](auto... arguments) { get_class(arguments...); })};

OwnInstance::OwnInstance(DescriptionPtr of, std::vector<Element> its_elements)
    : Instance{&kInstanceTable, of.get(), {}, {}, {}}, description(std::move(of)), elements(std::move(its_elements)) {}

}  // namespace

std::wstring namespace_of(const cim::Class& type) {
  std::wstring name = wide(type.name_space());
  std::ranges::replace(name, L'\\', L'/');
  return name;
}

std::shared_ptr<Instance> make_instance(const cim::Instance& from) {
  auto made = std::make_shared<OwnInstance>(description_of(from.type));
  made->elements.reserve(from.values.size());
  for (std::size_t i = 0; const cim::Member& member : from.type->members) {
    made->elements.emplace_back(member.name, member.type, from.values[i]).flags |=
        (made->description->members[i].flags & ~kNull) | kNotModified;
    ++i;
  }
  if (!from.server.empty()) made->set_place(wide(from.server).c_str(), namespace_of(*from.type).c_str());
  return made;
}

std::shared_ptr<Instance> clone_of(const Instance& instance) {
  Instance* copy = nullptr;
  check(instance.ft->clone(&instance, &copy));
  return {copy, copy->ft->delete_};
}

Instance* new_instance(Text class_name, const DescriptionPtr& description) {
  auto made =
      std::make_unique<OwnInstance>(description ? description : description_of(cim::make_class({narrow(class_name)})));
  for (const Feature& each : made->description->members)
    made->elements.emplace_back(each.name, each.type, each.flags | kNotModified);
  return made.release();
}

cim::NamedValues read_changes(const Instance& instance) {
  cim::NamedValues changes;
  Number count = 0;
  check(instance.ft->get_element_count(&instance, &count));
  for (Number i = 0, type = 0, flags = 0; i < count; ++i) {
    Text name = nullptr;
    Value value{};
    check(instance.ft->get_element_at(&instance, i, &name, &value, &type, &flags));
    const bool is_null = (flags & kNull) != 0;
    // Always include embedded objects, because a client can change one without marking the outer element as modified.
    if ((flags & kNotModified) == 0 || (type == kInstance && !is_null))
      changes.emplace_back(narrow(name), is_null ? cim::Value() : value_of(value, type));
  }
  return changes;
}

cim::Instance read_object(const Instance& instance, bool is_path) {
  Text class_name = nullptr;
  check(instance.ft->get_class_name(&instance, &class_name));
  if (is_path) {
    cim::Instance path(cim::class_named(narrow(class_name)));
    for (const cim::Member& key : path.type->keys()) {
      Value value{};
      Number type = 0, flags = 0;
      if (instance.ft->get_element(&instance, wide(key.name).c_str(), &value, &type, &flags, nullptr) == kOk &&
          (flags & kNull) == 0)
        path.set(key.name, value_of(value, type == kInstance ? kReference : type));
    }
    return path;
  }
  cim::Class type{narrow(class_name)};
  cim::Instance object;
  for (auto& [name, value] : read_changes(instance)) {
    type.members.push_back({name});
    object.values.push_back(std::move(value));
  }
  object.type = cim::make_class(std::move(type));
  return object;
}

}  // namespace clus::wmi::mi
