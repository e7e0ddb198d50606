// Plays the mi.dll of Windows, which Wine lacks. An operation returns its namespace in its handle.
#include "../../management/wmi/mi/abi.hpp"

using namespace clus::wmi::mi;

namespace {

constexpr std::uint64_t kOfSystem = 4711;
SessionFT session_table;
ApplicationFT application_table;
const ClientFT_V1 kTables{&application_table, &session_table, {}, {}, {}, {}, {}, {}, {}, {}};

template <class Own, class... Others>
Number __stdcall close_own(Own* handle, Others...) {
  return handle->reserved1 == kOfSystem ? kOk : kInvalidParameter;
}

Number __stdcall query(Session* session, Number, Options* options, Text name_space, Text, Text, OperationCallbacks*,
                       Operation* operation) {
  *operation = {session->reserved1 & options->reserved1, const_cast<wchar_t*>(name_space), nullptr};
  return kFailed;  // the function is void, so this must not reach the caller
}

Number __stdcall invoke(Session* session, Number, Options*, Text, Text, Text, const Instance*, const Instance*,
                        OperationCallbacks*, Operation* operation) {
  *operation = {session->reserved1, nullptr, nullptr};
  return kOk;
}

Number __stdcall new_session(Application* application, Text, Text, Options*, void*, Instance**, Session* session) {
  *session = {application->reserved1, nullptr, &session_table};
  return kOk;
}

Number __stdcall new_options(Application* application, Boolean, Options* options) {
  *options = {application->reserved1, nullptr, nullptr};
  return kOk;
}

[[maybe_unused]] const bool kHasTables = [] {
  session_table.close = close_own;
  session_table.query_instances = query;
  session_table.invoke = invoke;
  application_table.close = close_own;
  application_table.new_session = new_session;
  application_table.new_operation_options = new_options;
  return true;
}();

}  // namespace

extern "C" {

__declspec(dllexport) const ClientFT_V1* mi_clientFT_V1 = &kTables;

__declspec(dllexport) Number MI_Application_InitializeV1(Number, Text, Instance**, Application* application) {
  *application = {kOfSystem, nullptr, &application_table};
  return kOk;
}
}
