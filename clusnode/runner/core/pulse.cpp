#include "runner/core/pulse.hpp"

#include <charconv>

#include "model/ground/keys.hpp"

namespace clus::runner {
namespace {

constexpr std::size_t kCountDigits = 20;

std::string_view next_word(std::string_view& text) {
  const std::string_view word = text.substr(0, text.find(' '));
  text.remove_prefix(std::min(text.size(), word.size() + 1));
  return word;
}

template <class Number>
bool read_number(std::string_view word, Number& number) {
  const auto [stop, error] = std::from_chars(word.data(), word.data() + word.size(), number);
  return error == std::errc() && stop == word.data() + word.size();
}

}  // namespace

std::string encode_pulse(const Pulse& pulse) {
  const std::string count = std::to_string(pulse.count);
  return pulse.shift.id + ' ' + std::string(kCountDigits - count.size(), '0') + count + ' ' +
         std::to_string(pulse.hold_ms) + ' ' + pulse.shift.machine;
}

std::optional<Pulse> decode_pulse(std::string_view text) {
  Pulse pulse{{.id = std::string(next_word(text)), .is_open = true}};
  if (!read_number(next_word(text), pulse.count) || !read_number(next_word(text), pulse.hold_ms) || text.empty())
    return std::nullopt;
  pulse.shift.machine = text;
  return pulse;
}

std::vector<store::Guard> guards_before(const Pulse& pulse) {
  using Guard = store::Guard;
  const std::string key = model::keys::pulse(pulse.shift.machine);
  return {{.key = key, .target = Guard::Target::Value, .cmp = Guard::Cmp::Gt, .value = pulse.shift.id + ' '},
          {.key = key, .target = Guard::Target::Value, .cmp = Guard::Cmp::Lt, .value = encode_pulse(pulse)}};
}

store::Guard takes_orders_guard(const model::Shift& shift) {
  return {.key = model::keys::shift(shift.machine),
          .target = store::Guard::Target::Value,
          .value = model::encode_shift({shift.machine, shift.id, true})};
}

std::vector<store::Op> closing_of(model::Shift shift) {
  shift.is_open = false;
  return {store::Put{model::keys::shift(shift.machine), model::encode_shift(shift)},
          store::Delete{model::keys::pulse(shift.machine)}};
}

}  // namespace clus::runner
