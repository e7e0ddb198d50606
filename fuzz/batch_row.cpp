// What stands in the store - records, values, rows of batches and of the log - damaged in every way, and what those who follow
// batches are told of it.
#include <memory>

#include "base/crc32.hpp"
#include "model/ground/keys.hpp"
#include "model/registry/follow.hpp"
#include "store/sqlite/batch.hpp"
#include "input.hpp"

using namespace clus;
using namespace clus::model;
using clus::fuzz::require;

namespace {

const std::string kCluster = "id";

// A record is refused when its checksum is wrong, whatever follows: the bytes behind it with the right one.
std::string sealed(const std::string& bytes) {
  const std::uint32_t sum = crc_32(bytes);
  std::string head = "\x03";
  for (int shift = 0; shift < 32; shift += 8) head += static_cast<char>(sum >> shift);
  return head + bytes;
}

void check_decoding(const std::string& bytes) {
  if (const auto record = decode(bytes)) require(encode(*record) == bytes, "a record has one form");
  if (const auto value = decode_value(bytes))
    require(decode_value(encode_value(*value)) == *value, "a value reads back as it was written");
  if (const auto batch = registry::read_batch_row(bytes))
    require(batch->commands.size() == batch->carries.size(), "of each command it is known whether it carries its data");
}

void check_told(const std::string& path, const std::vector<store::Event>& events) {
  for (const auto& told : registry::follow(kCluster, path, events)) {
    using registry::Command;
    require(told.command >= Command::SetValue && told.command <= Command::ValueDeleted, "only changes are told");
  }
}

// A row of the log, as it is found after damage.
void check_log(const std::string& bytes, const std::string& path) {
  if (const auto changes = store::read_batch(bytes, 7)) check_told(path, store::events_in(*changes, {"\x01", "\xFF"}, 7));
}

std::string key_of(fuzz::Input& input) {
  switch (input.below(4)) {
    case 0: return keys::batch(kCluster);
    case 1: return keys::reg(kCluster, input.bytes());
    case 2: {
      const std::string path = input.bytes();
      return keys::reg_value(kCluster, path, input.bytes());
    }
    default: return input.bytes();
  }
}

// A value that reads well, or anything.
std::string image_of(fuzz::Input& input) {
  const unsigned kind = input.below(4);
  if (kind == 0) return input.bytes();
  if (kind == 3) return sealed(input.bytes());
  Record record{kind == 1 ? input.bytes() : std::string(), {}};
  for (unsigned count = 1 + input.below(4); count > 0; --count) {
    const std::string name = input.bytes();
    const auto type = static_cast<ValueType>(input.below(12));
    record.values.push_back({name, type, input.bytes()});
  }
  return encode(record);
}

std::vector<store::Event> events_of(fuzz::Input& input) {
  std::vector<store::Event> events;
  while (!input.at_end() && events.size() < 16) {
    store::Event event;
    event.kv.key = key_of(input);
    if (input.below(4) == 0) event.type = store::Event::Type::Delete;
    else event.kv.value = image_of(input);
    if (input.below(2) == 0) event.before = store::Kv{event.kv.key, image_of(input), 1, 1, 1};
    events.push_back(std::move(event));
  }
  return events;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzz::Input input(data, size);
  switch (input.below(4)) {
    case 0: check_decoding(input.rest()); break;
    case 1: check_decoding(sealed(input.rest())); break;
    case 2: {
      const std::string path = input.bytes();
      check_log(input.rest(), path);
      break;
    }
    default: {
      const std::string path = input.bytes();
      check_told(path, events_of(input));
    }
  }
  return 0;
}
