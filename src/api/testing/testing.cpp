// Implements ClusapiTestOpen(), ClusapiTestRequest() and ClusapiTestClose(), the exports of the test interface.
#include "clusapi/testing.h"

#include <mutex>
#include <utility>

#include "api/edge/guard.hpp"
#include "api/edge/process.hpp"
#include "api/testing/operation.hpp"
#include "base/callback.hpp"
#include "base/text.hpp"
#include "engine/computer_programs.hpp"

namespace clus::api::testing {
namespace {

struct SessionObject : Object {
  static constexpr Kind kKind = Kind::TestSession;
  explicit SessionObject(Session opened) : Object(kKind), session(std::move(opened)) {}

  Mutex mutex;  // guards `session` and `reply`
  Session session;
  std::string reply;
};

Result<Operation> operation_called(std::string_view name) {
  std::vector<std::string_view> known;
  for (const auto subject :
       {access_operations, cluster_operations, dll_operations, fault_operations, group_operations, health_operations,
        layout_operations, membership_operations, computer_operations, computer_system_operations, strict_operations,
        call_operations, clock_operations, fixture_operations, program_operations})
    for (Operation& each : subject()) {
      if (each.name == name) return std::move(each);
      known.push_back(each.name);
    }
  return cause::keep(Error::InvalidFunction,
                     "The test interface has no operation " + in_quotes(name) + "." + suggestion_for(name, known));
}

// Performs the operation `name` if it is one that needs no session. Otherwise returns nullopt.
std::optional<Status> perform_for_process(const char* name, const char* arguments) {
  for (const ProcessOperation& each : process_operations()) {
    if (name == nullptr || each.name != name) continue;
    const auto read = read_arguments(arguments != nullptr ? arguments : "", each.parameters);
    return read ? each.perform(*read) : Status(read.error());
  }
  return std::nullopt;
}

Result<std::string> perform_request(Session& session, const char* cluster, const char* name, const char* arguments) {
  if (name == nullptr) return refuse_argument("The name of the operation is missing.");
  const auto operation = operation_called(name);
  if (!operation) return operation.error();
  auto read = read_arguments(arguments != nullptr ? arguments : "", operation->parameters);
  if (!read) return read.error();
  const TestRequest request{session, cluster != nullptr ? cluster : "", *std::move(read)};
  const auto reply = operation->perform(request);
  if (!reply) return reply.error();
  if (operation->cuts_power && !request.flag("administrator")) {
    if (const Status dead = engine::await_killed_programs(*session.engine); !dead) return dead.error();
  }
  if (reply->is_binary()) return std::string(reply->get_binary().begin(), reply->get_binary().end());
  return reply->dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace

Result<Json> perform_operation(const TestRequest& request, std::string_view name) {
  const auto operation = operation_called(name);
  if (!operation) return operation.error();
  auto reply = operation->perform({request.session, request.cluster, Json::object()});
  if (reply && reply->is_binary()) return Json::parse(reply->get_binary().begin(), reply->get_binary().end());
  return reply;
}

void ArrayReply::add(const Json& item) {
  const std::string text = item.dump(-1, ' ', false, Json::error_handler_t::replace);
  if (text_.size() > 1) text_.push_back(',');
  text_.insert(text_.end(), text.begin(), text.end());
}

Json ArrayReply::finish() && {
  text_.push_back(']');
  return Json::binary(std::move(text_));
}

Status TestRequest::refuse_on_site(const char* action) const {
  if (engine().config().engine == config::Engine::Embedded) return {};
  return cause::keep(Error::NotSupported,
                     "A site cannot " + std::string(action) + ". Use a state folder for this test.");
}

Result<std::string> TestRequest::running_cluster() const {
  auto id = engine().find(cluster);
  if (!id) return id;
  if (const auto view = engine().look(*engine().views(*id)); !view) return view.error();
  return id;
}

}  // namespace clus::api::testing

using namespace clus;
using namespace clus::api;

DWORD WINAPI ClusapiTestOpen(DWORD dwVersion, PCLUSAPI_TEST_NOTICE pfnNotice, PVOID pvContext, HCLUSTEST* phSession) {
  return guard([&]() -> Status {
    if (phSession == nullptr) return Error::InvalidParameter;
    *phSession = nullptr;
    if (dwVersion == 0 || dwVersion > CLUSAPI_TEST_VERSION)
      return cause::keep(from_win32(ERROR_NOT_SUPPORTED), "The library has the test interface up to version " +
                                                              std::to_string(CLUSAPI_TEST_VERSION) +
                                                              ", and not version " + std::to_string(dwVersion) + ".");
    auto engine = process().engine();
    if (!engine) return engine.error();
    const auto notify = [pfnNotice, pvContext](const std::string& text) {
      if (pfnNotice == nullptr) return;
      try {
        (void)try_callback([&] { pfnNotice(pvContext, text.c_str()); });
      } catch (...) {  // ignore exceptions from the test's callback, because there is no caller to report them to
      }
    };
    const auto handle = process().handles.add(
        std::make_shared<testing::SessionObject>(testing::Session{*std::move(engine), notify, dwVersion}));
    if (!handle) return handle.error();
    process().handles.find<testing::SessionObject>(*handle)->session.handle = *handle;
    *phSession = static_cast<HCLUSTEST>(*handle);
    return {};
  });
}

DWORD WINAPI ClusapiTestRequest(HCLUSTEST hSession, const char* pszCluster, const char* pszOperation,
                                const char* pszArguments, const char** ppszReply) {
  return guard([&]() -> Status {
    if (ppszReply != nullptr) *ppszReply = nullptr;
    if (const auto done = testing::perform_for_process(pszOperation, pszArguments)) {
      if (*done && ppszReply != nullptr) *ppszReply = "{}";
      return *done;
    }
    const auto object = process().handles.find<testing::SessionObject>(hSession);
    if (!object) return Error::InvalidHandle;
    const std::lock_guard lock(object->mutex);
    auto reply = testing::perform_request(object->session, pszCluster, pszOperation, pszArguments);
    if (!reply) return reply.error();
    object->reply = *std::move(reply);
    if (ppszReply != nullptr) *ppszReply = object->reply.c_str();
    return {};
  });
}

DWORD WINAPI ClusapiTestClose(HCLUSTEST hSession) {
  return guard([&]() -> Status {
    const auto object = process().handles.remove<testing::SessionObject>(hSession);
    if (!object) return Error::InvalidHandle;
    const std::lock_guard lock(object->mutex);
    object->session.dlls.reset();
    return {};
  });
}
