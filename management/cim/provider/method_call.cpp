#include "cim/provider/method_call.hpp"

#include "tasks/waiting.hpp"

namespace clus::cim {

DWORD MethodCall::number(const char* parameter) const {
  const Value value = convert(input.get(parameter), {Scalar::Uint32}).value();
  return is_null(value) ? 0 : static_cast<DWORD>(std::get<std::uint64_t>(value));
}

DWORD MethodCall::choice(const char* parameter, DWORD last) const {
  if (number(parameter) <= last) return number(parameter);
  std::string message = parameter + (" of " + method.name) + " is 0";
  for (DWORD each = 1; each <= last; ++each) message += (each < last ? ", " : " or ") + std::to_string(each);
  throw Failure(Code::InvalidParameter, message + '.');
}

std::string MethodCall::text(const char* parameter) const {
  const Value& value = input.get(parameter);
  return is_null(value) ? "" : std::get<std::string>(value);
}

Texts MethodCall::texts(const char* parameter) const {
  const Value& value = input.get(parameter);
  return is_null(value) ? Texts() : std::get<Texts>(value);
}

std::string MethodCall::bytes(const char* parameter) const {
  const auto* const numbers = std::get_if<Numbers>(&input.get(parameter));
  return numbers ? std::string(numbers->begin(), numbers->end()) : "";
}

std::optional<std::string> MethodCall::given_text(const char* parameter) const {
  return is_null(input.get(parameter)) ? std::nullopt : std::optional(text(parameter));
}

std::optional<std::uint64_t> MethodCall::given_number(const char* parameter) const {
  const Value value = convert(input.get(parameter), {Scalar::Uint64}).value();
  return is_null(value) ? std::nullopt : std::optional(std::get<std::uint64_t>(value));
}

Handle MethodCall::open(CLUSTER_CONTROL_OBJECT kind, const char* parameter) const {
  return connection.open(kind, need(parameter).text(parameter));
}

WideText MethodCall::name(const char* parameter) const { return wide_name(need(parameter).text(parameter)); }

const WCHAR* MethodCall::reason() {
  reason_text = wide(text("Reason"));
  return reason_text.empty() ? nullptr : reason_text.c_str();
}

const MethodCall& MethodCall::need(const char* parameter) const {
  if (is_null(input.get(parameter)))
    throw Failure(Code::InvalidParameter, method.name + " needs the parameter " + parameter + '.');
  return *this;
}

void MethodCall::await(DWORD code, const Handle& object, DWORD goal) const {
  if ((!check_started(code) && goal != CLUSAPI_GOAL_MOVED) || input.get("TimeOut") == unsigned_value(0)) return;
  const DWORD limit_s = number("TimeOut");
  const auto limit = limit_s != 0 ? tasks::WaitLimit(std::chrono::seconds(limit_s)) : std::nullopt;
  const client::Error outcome = tasks::await_outcome(caller(), object, goal, limit);
  if (outcome.code == ERROR_IO_PENDING)
    throw Failure(
        Code::Failed,
        "It timed out after " + std::to_string(limit_s) + " s. The operation continues. Specify a longer TimeOut.",
        ERROR_TIMEOUT);
  if (outcome.code != ERROR_SUCCESS) client::raise(outcome);
}

void perform(const Class& type, MethodCall& call) {
  const std::string name = type.name.substr(type.name.find('_') + 1) + '.' + call.method.name;
  if (call.output.type->find("ReturnValue")) call.output.set("ReturnValue", unsigned_value(0));
  for (const auto bodies : {object_methods(), creation_methods(), placement_methods(), cluster_methods(),
                            control_methods(), storage_methods(), fault_domain_methods()})
    for (const MethodBody& each : bodies)
      if (each.name == name) return each.perform(call);
  throw std::logic_error("Nothing performs " + name);
}

}  // namespace clus::cim
