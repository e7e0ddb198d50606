#include "model/catalog/record.hpp"

#include <algorithm>
#include <bit>
#include <cstring>

#include "base/crc32.hpp"
#include "base/text.hpp"
#include "model/catalog/unverified_record.hpp"

namespace clus::model {
namespace {

constexpr char kFormat = 3;
constexpr std::size_t kHead = 5;        // the format and the checksum of what follows
constexpr std::uint8_t kApart = 1;      // the flags

// Numbers stand as the processor has them.
static_assert(std::endian::native == std::endian::little);

template <class Number>
void put_int(std::string& out, Number number) {
  char bytes[sizeof number];
  std::memcpy(bytes, &number, sizeof number);
  out.append(bytes, sizeof number);
}

template <class Number>
Number get_int(std::string_view bytes) {       // as many as a Number has
  Number number;
  std::memcpy(&number, bytes.data(), sizeof number);
  return number;
}

constexpr std::size_t kHeadBytes = kHead + 4 + 1 + 8 + 4;       // without the name

class RecordWriter {
 public:
  RecordWriter(std::size_t size, std::string_view name, std::uint8_t flags, std::int64_t written_ms, std::size_t values)
      : out_(size, kFormat), at_(out_.data() + kHead) {
    bytes(name);
    number(flags);
    number(written_ms);
    number(static_cast<std::uint32_t>(values));
  }

  void value(const Value& value) {
    bytes(value.name);
    number(value.type);
    bytes(value.data);
  }

  std::string finish() && {
    const std::uint32_t sum = crc_32(std::string_view(out_).substr(kHead));
    std::memcpy(out_.data() + 1, &sum, sizeof sum);
    return std::move(out_);
  }

 private:
  template <class Number>
  void number(Number number) {
    std::memcpy(at_, &number, sizeof number);
    at_ += sizeof number;
  }
  void bytes(std::string_view bytes) {
    number(static_cast<std::uint32_t>(bytes.size()));
    if (!bytes.empty()) std::memcpy(at_, bytes.data(), bytes.size());
    at_ += bytes.size();
  }

  std::string out_;
  char* at_;    // there is as much room as encoded_size() says
};

class RecordReader {
 public:
  explicit RecordReader(std::string_view bytes) : rest_(bytes) {}

  template <class Number>
  Number number() {
    const std::string_view bytes = take(sizeof(Number));
    return ok_ ? get_int<Number>(bytes) : Number{};
  }
  std::string_view bytes() { return take(number<std::uint32_t>()); }
  bool ok() const { return ok_; }
  bool at_end() const { return rest_.empty(); }

 private:
  std::string_view take(std::size_t count) {
    if (count > rest_.size()) {
      ok_ = false;
      rest_ = {};
      return {};
    }
    const auto head = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return head;
  }

  std::string_view rest_;
  bool ok_ = true;
};

// Nearly every text is ASCII. Four of its characters are converted at once.
constexpr std::uint64_t kEachUnit = 0x0001000100010001;

// Returns false if the text is not ASCII.
bool widen(std::string_view text, char* units) {
  std::uint32_t bits = 0;
  std::size_t i = 0;
  for (; i + 4 <= text.size(); i += 4) {
    const auto four = get_int<std::uint32_t>({text.data() + i, 4});
    bits |= four;
    std::uint64_t wide = (four | std::uint64_t{four} << 16) & 0x0000FFFF0000FFFF;
    wide = (wide | wide << 8) & 0xFF * kEachUnit;
    std::memcpy(units + i * sizeof(char16_t), &wide, sizeof wide);
  }
  for (; i < text.size(); ++i) {
    bits |= static_cast<unsigned char>(text[i]);
    units[i * sizeof(char16_t)] = text[i];
  }
  return (bits & 0x80808080) == 0;
}

std::string narrow(const char* units, std::size_t count) {
  std::string ascii(count, '\0');
  char* const out = ascii.data();
  std::size_t i = 0;
  for (; i + 4 <= count; i += 4) {
    auto wide = get_int<std::uint64_t>({units + i * sizeof(char16_t), 8});
    wide = (wide | wide >> 8) & 0x0000FFFF0000FFFF;
    const auto four = static_cast<std::uint32_t>(wide | wide >> 16);
    std::memcpy(out + i, &four, sizeof four);
  }
  for (; i < count; ++i) out[i] = units[i * sizeof(char16_t)];
  return ascii;
}

void append_text(std::string& data, std::string_view utf8) {
  const std::size_t before = data.size();
  data.append((utf8.size() + 1) * sizeof(char16_t), '\0');
  if (widen(utf8, data.data() + before)) return;
  data.resize(before);
  const std::u16string text = to_utf16(utf8);
  data.append(reinterpret_cast<const char*>(text.c_str()), (text.size() + 1) * sizeof(char16_t));
}

// The next text of a buffer of UTF-16LE, up to its terminator or the end, which is taken away.
std::string take_text(std::string_view& data) {
  std::size_t cb = 0;
  std::uint64_t bits = 0;
  for (; cb + 8 <= data.size(); cb += 8) {
    const auto four = get_int<std::uint64_t>({data.data() + cb, 8});
    const bool has_terminator = ((four - kEachUnit) & ~four & 0x8000 * kEachUnit) != 0;
    if (has_terminator) break;
    bits |= four;
  }
  for (; cb + sizeof(char16_t) <= data.size(); cb += sizeof(char16_t)) {
    const auto unit = get_int<char16_t>(data.substr(cb));
    if (unit == 0) break;
    bits |= unit;
  }
  const char* const units = data.data();
  data.remove_prefix(std::min(cb + sizeof(char16_t), data.size()));
  if ((bits & 0xFF80 * kEachUnit) == 0) return narrow(units, cb / sizeof(char16_t));
  std::u16string text(cb / sizeof(char16_t), u'\0');
  std::memcpy(text.data(), units, cb);
  return to_utf8(text).value_or("");
}

// Most names differ at an end, which is seen without a call. The cases of an ASCII letter differ in one bit.
inline bool is_called(std::string_view a, std::string_view b) {
  if (a.empty() || b.empty()) return a.empty() && b.empty();
  const bool are_ascii = ((a.front() | b.front() | a.back() | b.back()) & 0x80) == 0;
  if (are_ascii && (((a.front() ^ b.front()) | (a.back() ^ b.back())) & ~0x20) != 0) return false;
  return a == b || same_folded(a, b);
}

}  // namespace

bool same_name(std::string_view a, std::string_view b) { return is_called(a, b); }

const Value* Record::find(std::string_view value) const {
  for (const Value& candidate : values)
    if (is_called(candidate.name, value)) return &candidate;
  return nullptr;
}

void Record::set(std::string_view value, ValueType type, std::string data) {
  for (Value& candidate : values) {
    if (!is_called(candidate.name, value)) continue;
    candidate.type = type;
    candidate.data = std::move(data);
    return;
  }
  if (values.empty()) values.reserve(8);      // more than most keys have
  values.push_back({std::string(value), type, std::move(data)});
}

void Record::remove(std::string_view value) {
  std::erase_if(values, [&](const Value& candidate) { return is_called(candidate.name, value); });
}

void Record::set_text(std::string_view value, std::string_view utf8) {
  std::string data;
  append_text(data, utf8);
  set(value, ValueType::Text, std::move(data));
}

void Record::set_number(std::string_view value, std::uint32_t number) {
  std::string data;
  put_int(data, number);
  set(value, ValueType::Number, std::move(data));
}

void Record::set_big(std::string_view value, std::uint64_t number) {
  std::string data;
  put_int(data, number);
  set(value, ValueType::BigNumber, std::move(data));
}

void Record::set_list(std::string_view value, const std::vector<std::string>& texts) {
  std::size_t units = 1;
  for (const auto& text : texts) units += text.size() + 1;
  std::string data;
  data.reserve(units * sizeof(char16_t));
  for (const auto& text : texts) append_text(data, text);
  put_int(data, u'\0');
  set(value, ValueType::TextList, std::move(data));
}

std::string Record::text(std::string_view value) const {
  const Value* found = find(value);
  if (!found || (found->type != ValueType::Text && found->type != ValueType::ExpandText)) return {};
  std::string_view data = found->data;
  return take_text(data);
}

std::uint32_t Record::number(std::string_view value, std::uint32_t fallback) const {
  const Value* found = find(value);
  if (!found || found->type != ValueType::Number || found->data.size() != 4) return fallback;
  return get_int<std::uint32_t>(found->data);
}

std::uint64_t Record::big(std::string_view value, std::uint64_t fallback) const {
  const Value* found = find(value);
  if (!found || found->type != ValueType::BigNumber || found->data.size() != 8) return fallback;
  return get_int<std::uint64_t>(found->data);
}

std::vector<std::string> Record::list(std::string_view value) const {
  const Value* found = find(value);
  if (!found || found->type != ValueType::TextList) return {};
  std::vector<std::string> texts;
  for (std::string_view data = found->data; data.size() >= sizeof(char16_t);) texts.push_back(take_text(data));
  if (!texts.empty() && texts.back().empty()) texts.pop_back();
  return texts;
}

std::size_t encoded_size(const Value& value) { return 4 + value.name.size() + 4 + 4 + value.data.size(); }

std::size_t encoded_size(const Record& record) {
  std::size_t bytes = kHeadBytes + record.name.size();
  for (const Value& value : record.values) bytes += encoded_size(value);
  return bytes;
}

std::string encode(const Record& record, std::int64_t written_ms) {
  RecordWriter out(encoded_size(record), record.name, record.apart ? kApart : 0, written_ms, record.values.size());
  for (const Value& value : record.values) out.value(value);
  return std::move(out).finish();
}

std::string encode_value(const Value& value) {
  RecordWriter out(kHeadBytes + encoded_size(value), {}, 0, 0, 1);
  out.value(value);
  return std::move(out).finish();
}

std::optional<Record> decode(std::string_view bytes) {
  RecordReader reader(bytes);
  if (reader.number<char>() != kFormat) return std::nullopt;
  const auto sum = reader.number<std::uint32_t>();
  if (!reader.ok() || sum != crc_32(bytes.substr(kHead))) return std::nullopt;
  return decode_unverified(bytes);
}

std::optional<Record> decode_unverified(std::string_view bytes) {
  if (bytes.size() < kHead) return std::nullopt;
  RecordReader reader(bytes.substr(kHead));
  Record record;
  record.name.append(reader.bytes());     // which does less than an assignment
  const auto flags = reader.number<std::uint8_t>();
  if ((flags & ~kApart) != 0) return std::nullopt;
  record.apart = flags == kApart;
  record.written_ms = reader.number<std::int64_t>();
  const auto count = reader.number<std::uint32_t>();
  record.values.reserve(std::min<std::size_t>(count, bytes.size() / encoded_size(Value{})));
  for (std::uint32_t i = 0; i < count && reader.ok(); ++i) {
    Value& value = record.values.emplace_back();
    value.name.append(reader.bytes());
    value.type = reader.number<ValueType>();
    value.data.append(reader.bytes());
  }
  if (!reader.ok() || !reader.at_end()) return std::nullopt;
  return record;
}

std::optional<Value> decode_value(std::string_view bytes) {
  auto row = decode(bytes);
  if (!row || row->values.size() != 1) return std::nullopt;
  return std::move(row->values.front());
}

}  // namespace clus::model
