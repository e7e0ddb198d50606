#include "wmi/mi/options.hpp"

#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {
namespace {

std::vector<Element>& list_in(const Options* options) {
  return required(static_cast<std::vector<Element>*>(required(options).reserved2));
}

void set_option(Options* options, Text name, Number type, const Value& value) {
  Element element(&required(name), type);
  element.assign(&value);
  auto& list = list_in(options);
  if (const Number index = find_named(list, name); index < list.size())
    list[index] = std::move(element);
  else
    list.push_back(std::move(element));
}

const Value& option_of(const Options* options, Text name, Number type, Number* index, Number* flags) {
  const Element& element = item_at(list_in(options), find_named(list_in(options), name, index));
  if (element.type != type) throw Refusal{kTypeMismatch};
  set_output(flags, 0);
  return element.value;
}

constexpr Entry kDelete([](Options* options) {
  delete &list_in(options);
  *options = {};
});
constexpr Entry kClone([](auto* options, Options* copy) {
  required(copy) = {0, new std::vector<Element>(list_in(options)), options->ft};
});
constexpr Entry kSetString([](auto* options, Text name, Text value, Number) {
  set_option(options, name, kString, {.string = value});
});
constexpr Entry kSetNumber([](auto* options, Text name, Number value, Number) {
  set_option(options, name, kUint32, {.uint32 = value});
});
constexpr Entry kSetTime([](auto* options, Text name, const Datetime* value, Number) {
  set_option(options, name, kDatetime, {required(value)});
});
constexpr Entry kSetInterval([](auto* options, Text name, const Timestamp* value, Number) {
  set_option(options, name, kDatetime, {{0, required(value)}});
});
constexpr Entry kSetCustom([](auto* options, Text name, Number type, const Value* value, Boolean, Number) {
  set_option(options, name, type, required(value));
});
constexpr Entry kGetString([](auto* options, Text name, auto* value, auto... more) {
  set_output(value, option_of(options, name, kString, more...).string);
});
constexpr Entry kGetNumber([](auto* options, Text name, auto* value, auto... more) {
  set_output(value, option_of(options, name, kUint32, more...).uint32);
});
constexpr Entry kGetTime([](auto* options, Text name, auto* value, auto... more) {
  set_output(value, option_of(options, name, kDatetime, more...).datetime);
});
constexpr Entry kGetInterval([](auto* options, Text name, auto* value, auto... more) {
  set_output(value, option_of(options, name, kDatetime, more...).datetime.u);
});
constexpr Entry kCount([](auto* options, Number* count) { set_output(count, list_in(options).size()); });
constexpr Entry kAt([](auto* options, Number index, auto... outputs) {
  item_at(list_in(options), index).read(outputs...);
});
constexpr Entry kNamed([](auto* options, Text name, Value* value, Number* type, Number* index, Number* flags) {
  item_at(list_in(options), find_named(list_in(options), name, index)).read(nullptr, value, type, flags);
});
constexpr Entry kNoChannels([](auto*, Text, Number*, Number, Number* count, Number*) { set_output(count, 0); });
constexpr Entry kIgnore([](auto...) {});
constexpr Entry kNone([](auto*, Number* count) { set_output(count, 0); });
constexpr Entry kMissing([](auto...) { return kNotFound; });

}  // namespace

const OperationOptionsFT kOperationOptionsTable{kDelete,    kSetString,   kSetNumber,  kSetCustom, kGetString,
                                                kGetNumber, kCount,       kAt,         kNamed,     kNoChannels,
                                                kClone,     kSetInterval, kGetInterval};
const DestinationOptionsFT kDestinationOptionsTable{kDelete,    kSetString, kSetNumber, kIgnore,      kGetString,
                                                    kGetNumber, kCount,     kAt,        kNamed,       kNone,
                                                    kMissing,   kMissing,   kClone,     kSetInterval, kGetInterval};
const SubscriptionDeliveryOptionsFT kDeliveryOptionsTable{
    kSetString,   kSetNumber, kSetTime, kSetInterval, kIgnore, kDelete,  kGetString, kGetNumber, kGetTime,
    kGetInterval, kCount,     kAt,      kNamed,       kNone,   kMissing, kMissing,   kClone};

Number new_options(Options* options, const void* table) {
  required(options) = {0, new std::vector<Element>(), table};
  return kOk;
}

}  // namespace clus::wmi::mi
