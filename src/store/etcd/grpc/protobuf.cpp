#include "store/etcd/grpc/protobuf.hpp"

#include <cstdint>
#include <stdexcept>
#include <utility>

#include "base/visit.hpp"

namespace clus::store::etcd::grpc {
namespace {

constexpr unsigned kVarint = 0, kFixed64 = 1, kDelimited = 2, kFixed32 = 5;  // types on the wire

// ---- requests ----------------------------------------------------------------------------------------------------------

class Message {
 public:
  Message& number(unsigned field, std::int64_t value) {
    add_varint(field << 3 | kVarint);
    add_varint(static_cast<std::uint64_t>(value));
    return *this;
  }
  Message& flag(unsigned field, bool value) { return value ? number(field, 1) : *this; }
  Message& bytes(unsigned field, std::string_view value) {
    add_varint(field << 3 | kDelimited);
    add_varint(value.size());
    bytes_ += value;
    return *this;
  }
  Message& end_of_range(unsigned field, const Bytes& end) { return end.empty() ? *this : bytes(field, end); }
  std::string take() { return std::move(bytes_); }

 private:
  void add_varint(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) bytes_ += static_cast<char>((value & 0x7F) | 0x80);
    bytes_ += static_cast<char>(value);
  }

  std::string bytes_;
};

std::string encoded(const Guard& guard) {
  static constexpr int kResults[] = {0, 3, 1, 2};  // of Eq, Ne, Gt and Lt
  Message compare;
  compare.number(1, kResults[static_cast<std::size_t>(guard.cmp)]).bytes(3, guard.key).end_of_range(64, guard.end);
  switch (guard.target) {
    case Guard::Target::Version:
      return compare.number(2, 0).number(4, guard.number).take();
    case Guard::Target::CreateRev:
      return compare.number(2, 1).number(5, guard.number).take();
    case Guard::Target::ModRev:
      return compare.number(2, 2).number(6, guard.number).take();
    case Guard::Target::Value:
      break;
  }
  return compare.number(2, 3).bytes(7, guard.value).take();
}

std::string encoded(const Op& op) {
  Message inner;
  const unsigned field = std::visit(overloaded{
                                        [&](const Range& query) {
                                          inner.bytes(1, query.key).end_of_range(2, query.end);
                                          inner.number(3, static_cast<std::int64_t>(query.limit));
                                          inner.flag(8, query.keys_only).flag(9, query.count_only);
                                          return 1U;
                                        },
                                        [&](const Put& put) {
                                          inner.bytes(1, put.key).bytes(2, put.value);
                                          return 2U;
                                        },
                                        [&](const Delete& erase) {
                                          inner.bytes(1, erase.key).end_of_range(2, erase.end);
                                          return 3U;
                                        },
                                    },
                                    op);
  return Message().bytes(field, inner.take()).take();
}

// ---- answers -----------------------------------------------------------------------------------------------------------

// Walks over the fields of a message. It and the functions below throw std::out_of_range at what etcd does not send.
class Fields {
 public:
  explicit Fields(std::string_view message) : rest_(message) {}

  bool next() {
    if (rest_.empty()) return false;
    const std::uint64_t tag = take_varint(), type = tag & 7;
    if (type != kVarint && type != kFixed64 && type != kDelimited && type != kFixed32) throw std::out_of_range("type");
    field_ = tag >> 3;
    number_ = type == kVarint ? take_varint() : 0;
    const std::uint64_t size = type == kDelimited ? take_varint() : type == kFixed64 ? 8 : type == kFixed32 ? 4 : 0;
    bytes_ = std::exchange(rest_, rest_.substr(size)).substr(0, size);
    return true;
  }

  bool is(unsigned field) const { return field_ == field; }
  std::int64_t number() const { return static_cast<std::int64_t>(number_); }
  std::string_view bytes() const { return bytes_; }

 private:
  std::uint64_t take_varint() {
    std::uint64_t value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      const auto byte = static_cast<unsigned char>(rest_.at(0));
      rest_.remove_prefix(1);
      value |= std::uint64_t{byte & 0x7FU} << shift;
      if (byte < 0x80) return value;
    }
    throw std::out_of_range("varint");
  }

  std::string_view rest_, bytes_;
  std::uint64_t field_ = 0, number_ = 0;
};

// A field that is missing is 0 and empty.
Fields find_field(std::string_view message, unsigned field) {
  for (Fields each(message); each.next();)
    if (each.is(field)) return each;
  return Fields({});
}

std::int64_t in_header(std::string_view answer, unsigned field) try {
  return find_field(find_field(answer, 1).bytes(), field).number();
} catch (const std::out_of_range&) {
  return 0;
}

Revision revision_in(std::string_view answer) {
  const Revision revision = header_revision(answer);
  if (revision < 1) throw std::out_of_range("revision");
  return revision;
}

Kv kv_in(std::string_view message) {
  Kv kv;
  for (Fields each(message); each.next();) {
    if (each.is(1)) kv.key = each.bytes();
    if (each.is(2)) kv.create_rev = each.number();
    if (each.is(3)) kv.mod_rev = each.number();
    if (each.is(4)) kv.version = each.number();
    if (each.is(5)) kv.value = each.bytes();
  }
  return kv;
}

RangeResult range_in(const Range& query, std::string_view message) {
  RangeResult result;
  for (Fields each(message); each.next();) {
    if (each.is(2)) result.kvs.push_back(kv_in(each.bytes()));
    if (each.is(3)) result.more = each.number() != 0;
    if (each.is(4)) result.count = static_cast<std::size_t>(each.number());
  }
  result.count = count_for(query, result);
  result.revision = revision_in(message);
  return result;
}

Response response_in(const Op& op, std::string_view message) {
  if (const auto* const query = std::get_if<Range>(&op)) return range_in(*query, find_field(message, 1).bytes());
  if (std::holds_alternative<Put>(op)) return PutResult{};
  return DeleteResult{static_cast<std::size_t>(find_field(find_field(message, 3).bytes(), 2).number())};
}

Event event_in(std::string_view message) {
  Event event;
  for (Fields each(message); each.next();) {
    if (each.is(1) && each.number() == 1) event.type = Event::Type::Delete;
    if (each.is(2)) event.kv = kv_in(each.bytes());
    if (each.is(3)) event.before = kv_in(each.bytes());
  }
  return event;
}

}  // namespace

std::string txn_request(const Txn& txn) {
  Message request;
  for (const Guard& guard : txn.guards) request.bytes(1, encoded(guard));
  for (const Op& op : txn.then) request.bytes(2, encoded(op));
  for (const Op& op : txn.otherwise) request.bytes(3, encoded(op));
  return request.take();
}

std::string watch_request(Revision from, bool with_before) {
  const Bytes all(1, '\0');
  constexpr unsigned kInFragments = 8;
  Message create;
  create.bytes(1, all).bytes(2, all).number(3, from).flag(6, with_before).flag(kInFragments, true);
  return Message().bytes(1, create.take()).take();
}

Result<TxnResult> txn_answer(const Txn& txn, std::string_view body) try {
  TxnResult result{.succeeded = find_field(body, 2).number() != 0, .revision = revision_in(body), .responses = {}};
  const auto& branch = result.succeeded ? txn.then : txn.otherwise;
  result.responses.reserve(branch.size());
  for (Fields each(body); each.next();)
    if (each.is(3)) result.responses.push_back(response_in(branch.at(result.responses.size()), each.bytes()));
  if (result.responses.size() != branch.size()) return Error::BadStubData;
  return result;
} catch (const std::out_of_range&) {
  return Error::BadStubData;
}

Result<Notice> watch_notice(std::string_view body) try {
  Notice notice;
  for (Fields each(body); each.next();) {
    if (each.is(4)) notice.ended = each.number() != 0;
    if (each.is(5)) notice.compacted = each.number() != 0;
    if (each.is(7)) notice.continued = each.number() != 0;
    if (each.is(11)) notice.events.push_back(event_in(each.bytes()));
  }
  return notice;
} catch (const std::out_of_range&) {
  return Error::BadStubData;
}

std::int64_t term_number(std::string_view body) { return in_header(body, 4); }
Revision header_revision(std::string_view body) { return in_header(body, 3); }

}  // namespace clus::store::etcd::grpc
