#include "store/etcd/messages.hpp"

#include <nlohmann/json.hpp>
#include <stdexcept>

#include "base/numbers.hpp"
#include "base/visit.hpp"
#include "store/etcd/base64.hpp"
#include "store/etcd/grpc/protobuf.hpp"

namespace clus::store::etcd {
namespace {

using Json = nlohmann::json;

void begin_field(std::string& json, std::string_view name) {
  if (json.back() != '{') json += ',';
  json.append("\"").append(name).append("\":");
}
void add(std::string& json, std::string_view name, const Bytes& bytes) {
  begin_field(json, name);
  json += '"';
  append_base64(json, bytes);
  json += '"';
}
void add(std::string& json, std::string_view name, std::int64_t number) {
  begin_field(json, name);
  json.append("\"").append(std::to_string(number)).append("\"");
}
void add_word(std::string& json, std::string_view name, std::string_view word) {
  begin_field(json, name);
  json.append("\"").append(word).append("\"");
}
void add_true(std::string& json, std::string_view name) {
  begin_field(json, name);
  json += "true";
}

void add_keys(std::string& json, const Bytes& key, const Bytes& end) {
  add(json, "key", key);
  if (!end.empty()) add(json, "range_end", end);
}

void append(std::string& json, const Range& query, Revision at) {
  json += '{';
  add_keys(json, query.key, query.end);
  if (query.limit != 0) add(json, "limit", static_cast<std::int64_t>(query.limit));
  if (query.keys_only) add_true(json, "keys_only");
  if (query.count_only) add_true(json, "count_only");
  if (at != 0) add(json, "revision", at);
  json += '}';
}

// Appends a guard as an etcd Compare. The operand must be included: etcd would default to 0, which matches a missing
// key.
void append(std::string& json, const Guard& guard) {
  static constexpr std::string_view kResults[] = {"EQUAL", "NOT_EQUAL", "GREATER", "LESS"};
  json += '{';
  add_keys(json, guard.key, guard.end);
  add_word(json, "result", kResults[static_cast<std::size_t>(guard.cmp)]);
  switch (guard.target) {
    case Guard::Target::CreateRev:
      add_word(json, "target", "CREATE");
      add(json, "create_revision", guard.number);
      break;
    case Guard::Target::ModRev:
      add_word(json, "target", "MOD");
      add(json, "mod_revision", guard.number);
      break;
    case Guard::Target::Version:
      add_word(json, "target", "VERSION");
      add(json, "version", guard.number);
      break;
    case Guard::Target::Value:
      add_word(json, "target", "VALUE");
      add(json, "value", guard.value);
      break;
  }
  json += '}';
}

void append(std::string& json, const Op& op) {
  std::visit(overloaded{
                 [&](const Put& put) {
                   json += "{\"request_put\":{";
                   add(json, "key", put.key);
                   add(json, "value", put.value);
                   json += "}}";
                 },
                 [&](const Delete& erase) {
                   json += "{\"request_delete_range\":{";
                   add_keys(json, erase.key, erase.end);
                   json += "}}";
                 },
                 [&](const Range& query) {
                   json += "{\"request_range\":";
                   append(json, query, 0);
                   json += '}';
                 },
             },
             op);
}

template <class T>
void add_list(std::string& json, std::string_view name, const std::vector<T>& items) {
  begin_field(json, name);
  json += '[';
  for (const T& item : items) {
    if (&item != &items.front()) json += ',';
    append(json, item);
  }
  json += ']';
}

// Returns the named field, or null if it is missing. Throws if `object` is not a JSON object.
const Json* field(const Json& object, const char* name) {
  if (!object.is_object()) throw std::invalid_argument(name);
  const auto found = object.find(name);
  return found == object.end() ? nullptr : &*found;
}

const Json& part(const Json& object, const char* name) {
  static const Json kNothing = Json::object();
  const Json* const found = field(object, name);
  return found == nullptr ? kNothing : *found;
}

const Json& list(const Json& object, const char* name) {
  static const Json kNothing = Json::array();
  const Json* const found = field(object, name);
  if (found != nullptr && !found->is_array()) throw std::invalid_argument(name);
  return found == nullptr ? kNothing : *found;
}

std::int64_t number(const Json& object, const char* name) {
  const Json* const found = field(object, name);
  if (found == nullptr) return 0;
  if (found->is_number_integer()) return found->get<std::int64_t>();
  const auto value = read_number<std::int64_t>(found->get_ref<const std::string&>());
  if (!value) throw std::invalid_argument(name);
  return *value;
}

bool flag(const Json& object, const char* name) {
  const Json* const found = field(object, name);
  return found != nullptr && found->get<bool>();
}

Bytes bytes(const Json& object, const char* name) {
  const Json* const found = field(object, name);
  if (found == nullptr) return {};
  auto decoded = from_base64(found->get_ref<const std::string&>());
  if (!decoded) throw std::invalid_argument(name);
  return *std::move(decoded);
}

Kv key_value(const Json& object) {
  return {.key = bytes(object, "key"),
          .value = bytes(object, "value"),
          .create_rev = number(object, "create_revision"),
          .mod_rev = number(object, "mod_revision"),
          .version = number(object, "version")};
}

Revision revision_of(const Json& answer) {
  const Revision revision = number(part(answer, "header"), "revision");
  if (revision < 1) throw std::invalid_argument("revision");
  return revision;
}

RangeResult range_result(const Range& query, const Json& object) {
  RangeResult result;
  for (const Json& kv : list(object, "kvs")) result.kvs.push_back(key_value(kv));
  result.more = flag(object, "more");
  result.count = static_cast<std::size_t>(number(object, "count"));
  result.count = count_for(query, result);
  result.revision = revision_of(object);
  return result;
}

Response response(const Op& op, const Json& object) {
  return std::visit(
      overloaded{
          [&](const Put&) -> Response { return PutResult{}; },
          [&](const Delete&) -> Response {
            return DeleteResult{static_cast<std::size_t>(number(part(object, "response_delete_range"), "deleted"))};
          },
          [&](const Range& query) -> Response { return range_result(query, part(object, "response_range")); },
      },
      op);
}

Event event(const Json& object) {
  Event result;
  if (const Json* const type = field(object, "type"); type != nullptr && *type == "DELETE")
    result.type = Event::Type::Delete;
  result.kv = key_value(part(object, "kv"));
  if (result.type == Event::Type::Delete) result.kv = {.key = result.kv.key, .mod_rev = result.kv.mod_rev};
  if (const Json* const before = field(object, "prev_kv")) result.before = key_value(*before);
  return result;
}

// Returns the quoted value that follows `opening` in a response's header, without parsing the whole response.
std::string_view header_field(std::string_view body, std::string_view opening) {
  body = body.substr(0, 300);  // a response starts with its header
  const auto begin = body.find(opening);
  if (begin == std::string_view::npos) return {};
  body.remove_prefix(begin + opening.size());
  return body.substr(0, body.find('"'));
}

template <class Read>
auto understand(std::string_view text, Read read) -> Result<decltype(read(Json()))> {
  try {
    const Json object = Json::parse(text);
    return read(object);
  } catch (const Json::exception&) {
    return Error::BadStubData;
  } catch (const std::invalid_argument&) {
    return Error::BadStubData;
  }
}

}  // namespace

std::string range_request(const Range& query, Revision at) {
  std::string json;
  append(json, query, at);
  return json;
}

std::string txn_request(const Txn& txn) {
  std::string json = "{";
  add_list(json, "compare", txn.guards);
  add_list(json, "success", txn.then);
  add_list(json, "failure", txn.otherwise);
  return json += '}';
}

std::string compaction_request(Revision revision) {
  std::string json = "{";
  add(json, "revision", revision);
  return json += '}';
}

std::string watch_request(Revision from, bool with_before) {
  std::string json = "{\"create_request\":{";
  add_keys(json, Bytes(1, '\0'), Bytes(1, '\0'));
  add(json, "start_revision", from);
  if (with_before) add_true(json, "prev_kv");
  add_true(json, "fragment");  // split large responses, or up to 1,000 revisions arrive as one line of any size
  return json += "}}";
}

std::string grant_request(std::chrono::seconds time) {
  std::string json = "{";
  add(json, "TTL", time.count());
  return json += '}';
}

std::string lease_request(LeaseId lease) {
  std::string json = "{";
  add(json, "ID", lease);
  return json += '}';
}

std::string claim_request(const Claim& claim, LeaseId lease) {
  std::vector<Guard> guards = claim.guards;
  guards.push_back({.key = claim.key, .number = claim.replaces});
  std::string json = "{";
  add_list(json, "compare", guards);
  json += R"(,"success":[{"request_put":{)";
  add(json, "key", claim.key);
  add(json, "value", claim.value);
  add(json, "lease", lease);
  if (!claim.lasting_key.empty()) {
    json += R"(}},{"request_put":{)";
    add(json, "key", claim.lasting_key);
    add(json, "value", claim.value);
  }
  json += "}}]";
  add_list(json, "failure", std::vector<Op>{Range{.key = claim.key}});
  return json += '}';
}

std::size_t count_for(const Range& query, const RangeResult& found) {
  return query.uncounted && !query.count_only ? found.kvs.size() + (found.more ? 1 : 0) : found.count;
}

Result<RangeResult> range_answer(const Range& query, std::string_view body, Format format) {
  if (format == Format::Protobuf) return grpc::range_answer(query, body);
  return understand(body, [&](const Json& object) { return range_result(query, object); });
}

Result<TxnResult> txn_answer(const Txn& txn, std::string_view body, Format format) {
  if (format == Format::Protobuf) return grpc::txn_answer(txn, body);
  return understand(body, [&](const Json& object) {
    TxnResult result;
    result.succeeded = flag(object, "succeeded");
    result.revision = revision_of(object);
    const auto& branch = result.succeeded ? txn.then : txn.otherwise;
    const Json& responses = list(object, "responses");
    if (responses.size() != branch.size()) throw std::invalid_argument("responses");
    result.responses.reserve(branch.size());
    for (const Op& op : branch) result.responses.push_back(response(op, responses.at(result.responses.size())));
    return result;
  });
}

Result<LeaseState> lease_answer(std::string_view body) {
  return understand(body, [](const Json& object) {
    const Json& lease = object.contains("result") ? part(object, "result") : object;
    const LeaseState state{.id = number(lease, "ID"), .seconds = number(lease, "TTL")};
    if (state.id == 0) throw std::invalid_argument("ID");
    return state;
  });
}

Result<bool> claim_answer(std::string_view body, LeaseId lease) {
  return understand(body, [&](const Json& object) {
    if (flag(object, "succeeded")) return true;
    const Json& found = list(part(list(object, "responses").at(0), "response_range"), "kvs");
    return !found.empty() && number(found.at(0), "lease") == lease;
  });
}

Result<Notice> watch_notice(std::string_view line, Format format) {
  if (format == Format::Protobuf) return grpc::watch_notice(line);
  return understand(line, [](const Json& object) {
    const Json& result = part(object, "result");
    Notice notice;
    for (const Json& each : list(result, "events")) notice.events.push_back(event(each));
    notice.continued = flag(result, "fragment");
    notice.ended = flag(result, "canceled") || object.contains("error");
    notice.compacted = number(result, "compact_revision") != 0;
    return notice;
  });
}

Refusal refusal(std::string_view body) {
  auto result = understand(body, [](const Json& object) {
    return Refusal{static_cast<int>(number(object, "code")), object.at("message").get<std::string>()};
  });
  return result ? *std::move(result) : Refusal{};
}

std::string refusal_body(const Refusal& refusal) {
  return Json{{"code", refusal.code}, {"message", refusal.text}}.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string term_of(std::string_view body, Format format) {
  if (format == Format::Json) return std::string(header_field(body, R"("raft_term":")"));
  const std::int64_t term = grpc::term_number(body);
  return term == 0 ? std::string() : std::to_string(term);
}

Revision header_revision(std::string_view body, Format format) {
  if (format == Format::Protobuf) return grpc::header_revision(body);
  return stored_number<Revision>(header_field(body, R"("revision":")"));
}

}  // namespace clus::store::etcd
