#include "api/testing/named_computer.hpp"

#include <array>

#include "api/cluster/domain.hpp"
#include "api/edge/call.hpp"
#include "api/trace/injected_result.hpp"
#include "api/trace/watch.hpp"
#include "base/cause.hpp"
#include "base/text.hpp"
#include "model/state/refusals.hpp"

namespace clus::api::testing {
namespace {

// Triggers the faults injected for `call` in the computer's cluster or, if it is not a node, in the request's cluster.
Status meet_faults_at(const TestRequest& request, const model::ComputerStatus& status, const engine::ExportCall& call) {
  engine::Engine& engine = request.engine();
  const auto id = status.node != 0 ? Result<std::string>(status.cluster_id) : engine.find(request.cluster);
  const auto view = id ? engine.views(*id)->get(engine.model()) : id.error();
  cause::forget();
  return view ? engine.meet_faults(**view, &call) : Status();
}

}  // namespace

Result<engine::NamedComputer> named_computer(const TestRequest& request, const std::string& name) {
  const auto domain = domain_of_caller();
  return domain ? engine::find_computer(request.engine(), name, *domain) : domain.error();
}

std::string warn_of_unknown_computer(const TestRequest& request, const std::string& name, bool needs_similar) {
  const auto names = engine::simulated_names(request.engine());
  if (!names || parse_ip(name)) return {};
  const std::string suggestion = suggestion_for(first_label(name), {names->begin(), names->end()});
  if (suggestion.empty() && needs_similar) return {};
  const Violation violation{.error = model::refusal::kNoNetworkPath,
                            .reason = "There is no simulated computer " + in_quotes(name) + "." + suggestion,
                            .remedy = R"(To add one, run "clusctl computer set" first.)"};
  request.engine().config().warnings().warn("a command for an unknown computer", violation);
  return violation.cause();
}

Status as_call_of(const char* function, const TestRequest& request, const engine::NamedComputer& named,
                  const std::function<Status()>& act) {
  const std::string prototype = std::string("DWORD ") + function + "(LPCWSTR lpMachineName)";
  const std::u16string name = to_utf16(named.status.computer.name);
  const std::array<trace::Word, 1> words{reinterpret_cast<std::uintptr_t>(name.c_str())};
  trace::Watch watch(prototype.c_str(), words);
  const auto perform = [&]() -> trace::Word {
    const engine::ExportCall call{function, prototype.c_str(), words, read_call_arguments};
    Status done = meet_faults_at(request, named.status, call);
    if (done) done = act();
    cause::end_call(done.error());
    return call.lost_reply_code != 0 ? trace::lose_reply(call, to_win32(done.error()), &watch) : to_win32(done.error());
  };
  const auto answer = watch.answer();
  const Error error = from_win32(static_cast<std::uint32_t>(watch.end(answer ? *answer : perform())));
  return error == Error::None ? error : cause::keep(error, std::string(cause::of_last_failure()));
}

}  // namespace clus::api::testing
