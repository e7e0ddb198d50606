#include "cim/provider/calls.hpp"

#include "base/error_names.hpp"

namespace clus::cim {
namespace {

Code code_of_error(const client::Error& error) {
  using Kind = client::Error::Kind;
  if (error.kind == Kind::Argument || error.kind == Kind::UnconfiguredNetwork) return Code::InvalidParameter;
  if (error.kind == Kind::Cancelled) return Code::Cancelled;
  if (error.kind == Kind::NotFound || client::is_gone(error.code)) return Code::NotFound;
  return error.code == ERROR_ACCESS_DENIED ? Code::AccessDenied : Code::Failed;
}

std::string message_of_error(const client::Error& error) {
  if (error.code == 0 || error.kind == client::Error::Kind::Argument) return error.cause;
  return error_in_words(from_win32(error.code)) + (error.cause.empty() ? "." : ": " + error.cause);
}

struct RaisedFailure : client::Error, Failure {
  explicit RaisedFailure(const client::Error& error)
      : client::Error(error), Failure(code_of_error(error), message_of_error(error), error.code) {}
};

}  // namespace

bool is_gone(const Failure& failure) { return failure.code() == Code::NotFound; }

bool is_unreachable(const Failure& failure) {
  return failure.win32() == RPC_S_SERVER_UNAVAILABLE || failure.win32() == EPT_S_NOT_REGISTERED;
}

Value try_ask_texts(const Handle& handle, DWORD function, std::string input) {
  const auto answer = handle.try_ask(function, std::move(input));
  return answer ? decode_texts(*answer) : Value();
}

}  // namespace clus::cim

void clus::client::raise(const Error& error) { throw cim::RaisedFailure(error); }
