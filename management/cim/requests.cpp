// The CIM engine's front end for the PowerShell module: one exported function that takes and returns JSON. Its only
// caller is powershell/src/Cim/Engine.cs, which is built together with this library.
#include <nlohmann/json.hpp>

#include "cim/engine.hpp"
#include "cim/wql/path.hpp"

namespace clus::cim {
namespace {

using Json = nlohmann::json;

// Serializes an Answer as JSON. Each instance becomes [index into "classes", relative path, server, hint, values].
class ReplyWriter {
 public:
  std::string write(const Answer& answer) {
    Json instances = Json::array(), failures = Json::array();
    for (const Instance& each : answer.instances) instances.push_back(json_of(each));
    for (const Failure& each : answer.failures)
      failures.push_back({{"status", each.cim_status()},
                          {"hresult", each.hresult()},
                          {"code", each.win32()},
                          {"message", each.what()}});
    const Json reply{{"cluster", answer.cluster},
                     {"classes", classes_},
                     {"instances", std::move(instances)},
                     {"failures", failures}};
    return reply.dump(-1, ' ', false, Json::error_handler_t::replace);
  }

 private:
  Json json_of(std::monostate) { return nullptr; }
  Json json_of(const InstancePtr& instance) { return json_of(*instance); }

  Json json_of(const Instances& instances) {
    Json all = Json::array();
    for (const InstancePtr& each : instances) all.push_back(json_of(*each));
    return all;
  }
  template <class Plain>
  Json json_of(const Plain& value) {
    return value;
  }

  Json json_of(const Instance& instance) {
    Json values = Json::array();
    for (const Value& each : instance.values)
      values.push_back(std::visit([this](const auto& value) { return json_of(value); }, each));
    return Json::array(
        {number_of(*instance.type), instance.relative_path(), instance.server, instance.hint, std::move(values)});
  }

  // Returns the index of `type` in the JSON reply's list of classes, adding it if needed. Classes are compared by
  // content, because every PrivateProperties object has its own copy of its class.
  std::size_t number_of(const Class& type) {
    if (const auto known = by_address_.find(&type); known != by_address_.end()) return known->second;
    Texts words{type.name};
    for (const Member& each : type.members) words.insert(words.end(), {each.name, name_of(each.type)});
    const auto [found, is_new] = by_words_.emplace(words, classes_.size());
    if (is_new) classes_.push_back(std::move(words));
    return by_address_[&type] = found->second;
  }

  std::vector<Texts> classes_;  // for each class: its name, then the name and type of each member
  std::map<const Class*, std::size_t> by_address_;
  std::map<Texts, std::size_t> by_words_;
};

Value value_of_json(const Json& json) {
  if (json.is_null()) return {};
  if (json.is_boolean()) return json.get<bool>();
  if (json.is_number()) return json.get<std::int64_t>();
  return json.is_array() ? Value(json.get<Texts>()) : json.get<std::string>();
}

NamedValues values_of_request(const Json& request) {
  NamedValues values;
  for (const Json& pair : request.at("values"))
    values.emplace_back(pair.at(0).get<std::string>(), value_of_json(pair.at(1)));
  return values;
}

Instance path_of_request(const Json& request) {
  Instance path = parse_path(request.value("path", ""));
  path.hint = request.value("hint", "");
  return path;
}

Query query_of_request(const Json& request) {
  if (request.contains("query")) return parse_query(request.value("query", ""), Dialect::Module);
  if (request.contains("class"))
    return select(request.value("class", ""), request.value("columns", Texts{"*"}), request.value("filter", ""));
  return Traversal{.start = path_of_request(request),
                   .association = request.value("association", ""),
                   .result_class = request.value("resultClass", ""),
                   .keys_only = request.value("keysOnly", false)};
}

// Encodes a boolean as a query result for PowerShell: one empty instance for true, and none for false.
Answer yes_if(bool truth) { return {std::vector<Instance>(truth ? 1 : 0, Instance(make_class({})))}; }

Answer answer_request(const Json& request, const IsCancelled& is_cancelled) {
  const Target target{request.value("host", ""), request.value("cluster", ""),
                      request.value("namespace", std::string(kNamespace)), !request.value("cluster", "").empty()};
  const std::string operation = request.value("operation", ""), method = request.value("method", "");
  if (operation == "query") return run_query(target, query_of_request(request));
  if (operation == "get") return {{get_object(target, path_of_request(request))}};
  if (operation == "check")
    return {{check_arguments(path_of_request(request).type->method(method), values_of_request(request))}};
  if (operation == "invoke")
    return {{invoke_method(target, path_of_request(request), method, values_of_request(request), is_cancelled)}};
  if (operation == "isOfComputer") return yes_if(is_computer_class(request.value("class", "")));
  if (operation == "probe") return yes_if(has_namespace(target));
  if (operation != "connect") throw not_supported("The operation " + excerpt(operation));
  require_namespace(target);
  return {};
}

std::string reply_to(const char* request, int (*is_cancelled)()) try {
  return ReplyWriter().write(answer_request(Json::parse(request), is_cancelled));
} catch (const Failure& failure) {
  return ReplyWriter().write({.failures = {failure}});
} catch (const std::exception& failure) {
  return ReplyWriter().write({.failures = {Failure(Code::Failed, failure.what())}});
}

}  // namespace
}  // namespace clus::cim

#if !defined(_WIN32)
#pragma GCC visibility push(default)
#endif

// Performs a JSON request, and passes the JSON reply to `take`. If memory runs out, `take` might not be called.
extern "C" void ClusapiCimRequest(const char* request, int (*is_cancelled)(), void (*take)(const char*, int)) try {
  const std::string reply = clus::cim::reply_to(request, is_cancelled);
  if (std::in_range<int>(reply.size())) take(reply.data(), static_cast<int>(reply.size()));
} catch (const std::bad_alloc&) {
}

#if !defined(_WIN32)
#pragma GCC visibility pop
#endif
