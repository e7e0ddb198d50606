#include "tasks/task.hpp"

#include <nlohmann/json.hpp>

#include "base/guid.hpp"
#include "client/test_session.hpp"
#include "clusapi/outcome.h"

namespace clus::tasks {

void Caller::warn(const std::string& text) const {
  if (take_warning) take_warning(text);
}

void Caller::check_cancelled() const {
  if (is_cancelled && is_cancelled())
    raise({0, "The call was cancelled. The operation continues.", Error::Kind::Cancelled});
}

void advise(const std::string& call, const std::string& reason, const std::string& remedy) {
  if (!client::has_test_interface()) return;
  test_request({}, "warning add",
               {{"code", 0}, {"call", call}, {"reason", reason}, {"remedy", remedy}, {"advisory", true}});
}

nlohmann::json test_request(const std::string& cluster, const char* operation, const nlohmann::json& arguments) {
  const std::string text =
      arguments.is_null() ? "{}" : arguments.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return nlohmann::json::parse(client::TestSession().request(operation, cluster, text));
}

bool is_real(const Handle& cluster) {
  const auto explain = CLUS_FIND_FUNCTION(ClusapiGetExplanation);
  if (!explain) return false;
  std::string text;
  FILETIME time{};
  const DWORD code = client::read_text(text, [&](WCHAR* buffer, DWORD* cch) {
    return explain(cluster.cluster(), CLUSAPI_EXPLAIN_REAL, &time, buffer, cch);
  });
  if (code != ERROR_NOT_FOUND) check(code);
  return code == ERROR_SUCCESS;
}

std::uint32_t build_of(const Handle& cluster) {
  CLUSTERVERSIONINFO version{};
  version.dwVersionInfoSize = sizeof version;
  client::read_text(
      [&](WCHAR* name, DWORD* cch) { return GetClusterInformation(cluster.cluster(), name, cch, &version); });
  return version.BuildNumber;
}

void refuse_argument(const std::string& why, DWORD code) { raise({code, why, Error::Kind::Argument}); }

std::string new_guid() {
  SystemRandom random;
  return make_guid(SystemClock(), random);
}

}  // namespace clus::tasks
