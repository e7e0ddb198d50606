#include "wmi/mi/element.hpp"

#include <cstdio>
#include <cstring>

#include "wmi/mi/instance.hpp"

namespace clus::wmi::mi {
namespace {

std::size_t size_of(Number type) {
  constexpr std::size_t kSizes[] = {1, 1, 1, 2, 2, 4, 4, 8, 8, 4, 8, 2, sizeof(Datetime)};
  if (type >= 2 * kArray) throw Refusal{kInvalidParameter};
  return type >= kArray ? sizeof(Array) : type < std::size(kSizes) ? kSizes[type] : sizeof(void*);
}

Number type_of(cim::Type type) {
  using cim::Scalar;
  constexpr std::pair<Scalar, Number> kTypes[] = {
      {Scalar::Boolean, kBoolean},     {Scalar::Uint8, kUint8},       {Scalar::Uint16, kUint16},
      {Scalar::Uint32, kUint32},       {Scalar::Sint32, kSint32},     {Scalar::Uint64, kUint64},
      {Scalar::Sint64, kSint64},       {Scalar::DateTime, kDatetime}, {Scalar::String, kString},
      {Scalar::Reference, kReference}, {Scalar::Object, kInstance}};
  return std::ranges::find(kTypes, type.scalar, &std::pair<Scalar, Number>::first)->second |
         (type.is_array ? kArray : 0);
}

Value array_item(const Array& array, Number type, Number index) {
  Value item{};
  std::memcpy(&item, &required(static_cast<const char*>(array.data)) + index * size_of(type), size_of(type));
  return item;
}

// Builds MI_Values, and collects in `data` the strings, arrays and instances that the values point to.
class ValueMaker {
 public:
  std::vector<std::shared_ptr<void>> data;

  Value copy(const Value& given, Number type) {
    Value made{};
    std::memcpy(&made, &given, size_of(type));
    if (type >= kArray)
      return array(type - kArray, given.array.size,
                   [&](Number i) { return copy(array_item(given.array, type - kArray, i), type - kArray); });
    if (type == kString && given.string) made.string = keep(std::make_shared<std::wstring>(given.string))->c_str();
    if (type >= kReference && given.instance) made.instance = keep(clone_of(*given.instance));
    return made;
  }

  Value convert(const cim::Value& given, Number type) {
    if (const auto* texts = std::get_if<cim::Texts>(&given))
      return array(kString, texts->size(), [&](Number i) { return convert((*texts)[i], kString); });
    if (const auto* numbers = std::get_if<cim::Numbers>(&given))
      return array(type - kArray, numbers->size(), [&](Number i) { return Value{.uint32 = (*numbers)[i]}; });
    if (const auto* objects = std::get_if<cim::Instances>(&given))
      return array(kInstance, objects->size(), [&](Number i) { return convert((*objects)[i], kInstance); });
    if (const auto* object = std::get_if<cim::InstancePtr>(&given)) return {.instance = keep(make_instance(**object))};
    if (type == kString)
      return {.string = keep(std::make_shared<std::wstring>(wide(std::get<std::string>(given))))->c_str()};
    if (type != kDatetime)
      return {.uint64 = std::get<std::uint64_t>(cim::convert(given, {cim::Scalar::Uint64}).value())};
    Timestamp time{};
    std::sscanf(std::get<std::string>(given).c_str(), "%4u%2u%2u%2u%2u%2u.%6u", &time.year, &time.month, &time.day,
                &time.hour, &time.minute, &time.second, &time.microseconds);
    return {.datetime = {1, time}};
  }

 private:
  template <class Kept>
  Kept* keep(const std::shared_ptr<Kept>& kept) {
    data.push_back(kept);
    return kept.get();
  }

  Value array(Number type, std::size_t count, const std::function<Value(Number)>& item) {
    char* const bytes = keep(std::make_shared<std::vector<char>>(count * size_of(type) + 1))->data();
    for (Number i = 0; i < count; ++i) {
      const Value each = item(i);
      std::memcpy(bytes + i * size_of(type), &each, size_of(type));
    }
    return {.array = {bytes, static_cast<Number>(count)}};
  }
};

}  // namespace

Number current_result() noexcept try { return current_failure().cim_status(); } catch (const Refusal& refusal) {
  return refusal.result;
} catch (...) {
  return kFailed;
}

Element::Element(const std::string& its_name, cim::Type its_type, const cim::Value& given)
    : Element(wide(its_name), type_of(its_type)) {
  if (cim::is_null(given)) return;
  ValueMaker maker;
  value = maker.convert(given, type);
  data_ = std::move(maker.data);
  flags = 0;
}

Element::Element(const Element& other) : Element(other.name, other.type) {
  if ((other.flags & kNull) == 0) assign(&other.value);
  flags = other.flags;
}

void Element::assign(const Value* given) {
  ValueMaker maker;
  value = given ? maker.copy(*given, type) : Value{};
  data_ = std::move(maker.data);
  flags = (flags & ~(kNull | kNotModified)) | (given ? 0 : kNull);
}

void Element::read(Text* its_name, Value* its_value, Number* its_type, Number* its_flags) const {
  if (its_value) std::memcpy(its_value, &value, size_of(type));
  set_output(its_name, name.c_str());
  set_output(its_type, type);
  set_output(its_flags, flags);
}

cim::Value value_of(const Value& value, Number type) {
  if (type == kString) return narrow(value.string);
  if (type == kReference || type == kInstance)
    return value.instance ? cim::share(read_object(*value.instance, type == kReference)) : cim::Value();
  if (type >= kArray && type < kArray + kReference) {
    cim::Texts texts;
    for (Number i = 0; i < value.array.size; ++i)
      texts.push_back(std::get<std::string>(
          cim::convert(value_of(array_item(value.array, type - kArray, i), type - kArray), {}).value()));
    return texts;
  }
  if (type > kSint64)
    throw cim::Failure(cim::Code::TypeMismatch, "No value of MI_Type " + std::to_string(type) + " can be written.");
  const std::size_t unused = 64 - 8 * size_of(type);
  const std::uint64_t bits = value.uint64 << unused;
  if (type == kBoolean) return bits != 0;
  if (type == kSint8 || type == kSint16 || type == kSint32 || type == kSint64)
    return static_cast<std::int64_t>(bits) >> unused;
  return bits >> unused;
}

}  // namespace clus::wmi::mi
