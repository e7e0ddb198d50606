// Operations that record and list the calls of the programs under test.
#include "api/testing/operation.hpp"
#include "api/trace/call_log.hpp"
#include "api/trace/watch.hpp"
#include "engine/faulty_functions.hpp"
#include "faults/conditions.hpp"

namespace clus::api::testing {
namespace {

Result<Json> mark_calls(const TestRequest& request) {
  if (const Status allowed = request.refuse_on_site("record calls"); !allowed) return allowed.error();
  const auto mark = trace::CallLog(request.engine().config().state_dir).mark();
  if (!mark) return mark.error();
  trace::read_settings_again();
  return Json::object({{"mark", *mark}});
}

Result<Json> list_calls(const TestRequest& request) {
  if (const Status allowed = request.refuse_on_site("record calls"); !allowed) return allowed.error();
  const std::string_view wanted = engine::exported_name(request.text("function"));
  if (wanted.empty() && request.arguments.contains("function"))
    return refuse_argument(engine::objection_to_function({.name = request.text("function")}));
  ArrayReply calls;
  const trace::CallLog recorded(request.engine().config().state_dir);
  const Status read = recorded.read(request.arguments.value("since", std::uint64_t{0}), [&](const Json& call) {
    const std::string function = call.at("function");
    const bool is_wanted = request.includes_later_forms() ? faults::includes_function(wanted, function)
                                                          : wanted == function || wanted == faults::family_of(function);
    if (wanted.empty() || is_wanted) calls.add(call);
  });
  if (!read) return read.error();
  return std::move(calls).finish();
}

}  // namespace

Operations call_operations() {
  using Type = Parameter::Type;
  return {{"calls mark", {}, mark_calls},
          {"calls list", {{"since", Type::Revision}, {"function", Type::Text}}, list_calls}};
}

}  // namespace clus::api::testing
