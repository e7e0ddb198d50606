#include "store/etcd/grpc/protobuf.hpp"

#include <cstdint>
#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>

#include "base/visit.hpp"

namespace clus::store::etcd::grpc {
namespace {

using protozero::pbf_reader;
using protozero::pbf_writer;

void add_guard(pbf_writer& request, unsigned field, const Guard& guard) {
  static constexpr int kResults[] = {0, 3, 1, 2};  // etcd's codes for Eq, Ne, Gt and Lt
  pbf_writer compare(request, field);
  compare.add_enum(1, kResults[static_cast<std::size_t>(guard.cmp)]);
  compare.add_bytes(3, guard.key);
  if (!guard.end.empty()) compare.add_bytes(64, guard.end);
  switch (guard.target) {
    case Guard::Target::Version:
      compare.add_enum(2, 0);
      return compare.add_int64(4, guard.number);
    case Guard::Target::CreateRev:
      compare.add_enum(2, 1);
      return compare.add_int64(5, guard.number);
    case Guard::Target::ModRev:
      compare.add_enum(2, 2);
      return compare.add_int64(6, guard.number);
    case Guard::Target::Value:
      compare.add_enum(2, 3);
      return compare.add_bytes(7, guard.value);
  }
}

void add_range(pbf_writer& request, const Range& query) {
  request.add_bytes(1, query.key);
  if (!query.end.empty()) request.add_bytes(2, query.end);
  request.add_int64(3, static_cast<std::int64_t>(query.limit));
  if (query.keys_only) request.add_bool(8, true);
  if (query.count_only) request.add_bool(9, true);
}

void add_delete(pbf_writer& request, const Delete& erase) {
  request.add_bytes(1, erase.key);
  if (!erase.end.empty()) request.add_bytes(2, erase.end);
}

// Returns the transaction's only operation if that is an unguarded deletion, or else null. It is then sent as a cheaper
// DeleteRange, because etcd 3.4 copies its read buffer for each Txn. That matters after a large write, when the buffer
// is large and HistoryLimiter sends thousands of empty deletions.
const Delete* single_delete(const Txn& txn) {
  return txn.guards.empty() && txn.then.size() == 1 ? std::get_if<Delete>(&txn.then.front()) : nullptr;
}

void add_op(pbf_writer& request, unsigned field, const Op& op) {
  pbf_writer any(request, field);
  std::visit(overloaded{
                 [&](const Range& query) {
                   pbf_writer inner(any, 1);
                   add_range(inner, query);
                 },
                 [&](const Put& put) {
                   pbf_writer inner(any, 2);
                   inner.add_bytes(1, put.key);
                   inner.add_bytes(2, put.value);
                 },
                 [&](const Delete& erase) {
                   pbf_writer inner(any, 3);
                   add_delete(inner, erase);
                 },
             },
             op);
}

void add_watch(pbf_writer& request, Revision from, bool with_before) {
  const Bytes all(1, '\0');
  constexpr unsigned kInFragments = 8;
  pbf_writer create(request, 1);
  create.add_bytes(1, all);
  create.add_bytes(2, all);
  create.add_int64(3, from);
  if (with_before) create.add_bool(6, true);
  create.add_bool(kInFragments, true);
}

// Thrown by the parsers below for a response that etcd would not send.
struct NotOfEtcd : protozero::exception {};

// Reads a varint field, and throws for any other wire type, which protozero only asserts. Also used for booleans,
// because get_bool() reads past the end of a truncated message.
std::int64_t take_number(pbf_reader& field) {
  if (!field.has_wire_type(protozero::pbf_wire_type::varint)) throw NotOfEtcd();
  return field.get_int64();
}

std::string_view take_bytes(pbf_reader& field) {
  if (!field.has_wire_type(protozero::pbf_wire_type::length_delimited)) throw NotOfEtcd();
  const protozero::data_view bytes = field.get_view();
  return {bytes.data(), bytes.size()};
}

pbf_reader fields_of(std::string_view message) { return {message.data(), message.size()}; }

// Returns the value of a numeric field, or 0 if the field is missing.
std::int64_t number_in(std::string_view message, unsigned field) {
  pbf_reader fields = fields_of(message);
  return fields.next(field) ? take_number(fields) : 0;
}

std::string_view bytes_in(std::string_view message, unsigned field) {
  pbf_reader fields = fields_of(message);
  return fields.next(field) ? take_bytes(fields) : std::string_view();
}

std::int64_t in_header(std::string_view answer, unsigned field) try {
  return number_in(bytes_in(answer, 1), field);
} catch (const protozero::exception&) {
  return 0;
}

Revision revision_in(std::string_view answer) {
  const Revision revision = header_revision(answer);
  if (revision < 1) throw NotOfEtcd();
  return revision;
}

Kv kv_in(std::string_view message) {
  Kv kv;
  for (pbf_reader each = fields_of(message); each.next();) {
    switch (each.tag()) {
      case 1:
        kv.key = take_bytes(each);
        break;
      case 2:
        kv.create_rev = take_number(each);
        break;
      case 3:
        kv.mod_rev = take_number(each);
        break;
      case 4:
        kv.version = take_number(each);
        break;
      case 5:
        kv.value = take_bytes(each);
        break;
      default:
        each.skip();
    }
  }
  return kv;
}

RangeResult range_in(const Range& query, std::string_view message) {
  RangeResult result;
  for (pbf_reader each = fields_of(message); each.next();) {
    switch (each.tag()) {
      case 2:
        result.kvs.push_back(kv_in(take_bytes(each)));
        break;
      case 3:
        result.more = take_number(each) != 0;
        break;
      case 4:
        result.count = static_cast<std::size_t>(take_number(each));
        break;
      default:
        each.skip();
    }
  }
  result.count = count_for(query, result);
  result.revision = revision_in(message);
  return result;
}

Response response_in(const Op& op, std::string_view message) {
  if (const auto* const query = std::get_if<Range>(&op)) return range_in(*query, bytes_in(message, 1));
  if (std::holds_alternative<Put>(op)) return PutResult{};
  return DeleteResult{static_cast<std::size_t>(number_in(bytes_in(message, 3), 2))};
}

Event event_in(std::string_view message) {
  Event event;
  for (pbf_reader each = fields_of(message); each.next();) {
    switch (each.tag()) {
      case 1:
        if (take_number(each) == 1) event.type = Event::Type::Delete;
        break;
      case 2:
        event.kv = kv_in(take_bytes(each));
        break;
      case 3:
        event.before = kv_in(take_bytes(each));
        break;
      default:
        each.skip();
    }
  }
  return event;
}

}  // namespace

std::string range_request(const Range& query, Revision at) {
  std::string bytes;
  pbf_writer request(bytes);
  add_range(request, query);
  request.add_int64(4, at);
  return bytes;
}

std::string txn_request(const Txn& txn) {
  std::string bytes;
  pbf_writer request(bytes);
  if (const Delete* const erase = single_delete(txn)) {
    add_delete(request, *erase);
    return bytes;
  }
  for (const Guard& guard : txn.guards) add_guard(request, 1, guard);
  for (const Op& op : txn.then) add_op(request, 2, op);
  for (const Op& op : txn.otherwise) add_op(request, 3, op);
  return bytes;
}

std::string_view txn_method(const Txn& txn) {
  return single_delete(txn) ? "/etcdserverpb.KV/DeleteRange" : "/etcdserverpb.KV/Txn";
}

std::string watch_request(Revision from, bool with_before) {
  std::string bytes;
  pbf_writer request(bytes);
  add_watch(request, from, with_before);
  return bytes;
}

Result<RangeResult> range_answer(const Range& query, std::string_view body) try {
  return range_in(query, body);
} catch (const protozero::exception&) {
  return Error::BadStubData;
}

Result<TxnResult> txn_answer(const Txn& txn, std::string_view body) try {
  if (single_delete(txn)) {
    const DeleteResult deleted{static_cast<std::size_t>(number_in(body, 2))};
    return TxnResult{.succeeded = true, .revision = revision_in(body), .responses = {deleted}};
  }
  TxnResult result{.succeeded = number_in(body, 2) != 0, .revision = revision_in(body), .responses = {}};
  const auto& branch = result.succeeded ? txn.then : txn.otherwise;
  result.responses.reserve(branch.size());
  pbf_reader each = fields_of(body);
  for (const Op& op : branch) {
    if (!each.next(3)) return Error::BadStubData;
    result.responses.push_back(response_in(op, take_bytes(each)));
  }
  if (each.next(3)) return Error::BadStubData;
  return result;
} catch (const protozero::exception&) {
  return Error::BadStubData;
}

Result<Notice> watch_notice(std::string_view body) try {
  Notice notice;
  for (pbf_reader each = fields_of(body); each.next();) {
    switch (each.tag()) {
      case 4:
        notice.ended = take_number(each) != 0;
        break;
      case 5:
        notice.compacted = take_number(each) != 0;
        break;
      case 7:
        notice.continued = take_number(each) != 0;
        break;
      case 11:
        notice.events.push_back(event_in(take_bytes(each)));
        break;
      default:
        each.skip();
    }
  }
  return notice;
} catch (const protozero::exception&) {
  return Error::BadStubData;
}

std::int64_t term_number(std::string_view body) { return in_header(body, 4); }
Revision header_revision(std::string_view body) { return in_header(body, 3); }

}  // namespace clus::store::etcd::grpc
