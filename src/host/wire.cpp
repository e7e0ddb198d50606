#include "host/wire.hpp"

#include <type_traits>

namespace clus::host {
namespace {

constexpr std::size_t kNumberBytes = 8;
constexpr std::size_t kMostFrameBytes = 2 * kMostControlBytes;

template <class Message, class Kind>
concept Is = std::is_same_v<std::remove_const_t<Message>, Kind>;

template <class T>
concept Number = std::is_integral_v<T> || std::is_enum_v<T>;

// Passes a message's fields to a FieldWriter or FieldReader, so that encoding and decoding share one field list.
void fields(auto& io, Is<Greeting> auto& m) { io.all(m.version, m.file, m.cluster, m.environment, m.deadlock_ms); }

void fields(auto& io, Is<Request> auto& m) {
  io.all(m.verb, m.number, m.id, m.resource.name, m.resource.type, m.resource.looks_alive_ms, m.resource.is_alive_ms,
         m.resource.pending_ms, m.resource.deadlock_ms, m.control.code, m.control.input, m.control.room, m.hints.flags,
         m.hints.destination, m.hints.input);
}

void fields(auto& io, Is<Notice> auto& m) {
  io.all(m.news, m.number, m.text, m.answer.status, m.answer.why, m.answer.output, m.answer.needed,
         m.answer.can_arbitrate, m.line.level, m.line.text, m.line.rule);
}

struct FieldWriter {
  std::string bytes{};

  void all(const auto&... values) { (one(values), ...); }
  void one(Number auto value) {
    for (std::size_t i = 0; i < kNumberBytes; ++i)
      bytes += static_cast<char>(static_cast<std::uint64_t>(value) >> 8 * i);
  }
  void one(const std::string& text) {
    one(text.size());
    bytes += text;
  }
  void one(const std::vector<std::string>& texts) {
    one(texts.size());
    for (const std::string& text : texts) one(text);
  }
};

struct FieldReader {
  std::string_view rest;
  bool is_short = false;

  std::string_view next(std::uint64_t size) {
    if (size > rest.size()) is_short = true;
    if (is_short) return {};
    const std::string_view bytes = rest.substr(0, static_cast<std::size_t>(size));
    rest.remove_prefix(bytes.size());
    return bytes;
  }
  std::uint64_t number() {
    const std::string_view bytes = next(kNumberBytes);
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
      value |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << 8 * i;
    return value;
  }

  void all(auto&... values) { (one(values), ...); }
  template <Number T>
  void one(T& value) {
    value = static_cast<T>(number());
  }
  void one(std::string& text) { text = next(number()); }
  void one(std::vector<std::string>& texts) {
    for (std::uint64_t left = number(); left > 0 && !is_short; --left) one(texts.emplace_back());
  }
};

std::string frame_of(const auto& message) {
  FieldWriter body, frame;
  fields(body, message);
  frame.one(body.bytes);
  return std::move(frame.bytes);
}

}  // namespace

std::string encode(const Greeting& greeting) { return frame_of(greeting); }
std::string encode(const Request& request) { return frame_of(request); }
std::string encode(const Notice& notice) { return frame_of(notice); }

void Frames::add(std::string_view bytes) {
  bytes_.erase(0, taken_);
  taken_ = 0;
  bytes_ += bytes;
}

template <class Message>
std::optional<Message> Frames::take() {
  FieldReader frame{std::string_view(bytes_).substr(taken_)};
  const std::uint64_t size = frame.number();
  if (size > kMostFrameBytes) is_broken_ = true;
  FieldReader body{frame.next(size)};
  if (is_broken_ || frame.is_short) return std::nullopt;
  taken_ = bytes_.size() - frame.rest.size();
  Message message;
  fields(body, message);
  is_broken_ = body.is_short || !body.rest.empty();
  if (is_broken_) return std::nullopt;
  return message;
}

template std::optional<Greeting> Frames::take();
template std::optional<Request> Frames::take();
template std::optional<Notice> Frames::take();

}  // namespace clus::host
