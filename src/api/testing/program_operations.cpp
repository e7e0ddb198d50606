// The programs that a test starts.
#include "api/edge/process.hpp"
#include "api/testing/operation.hpp"
#include "base/cause.hpp"
#include "base/own_folders.hpp"
#include "base/text.hpp"
#include "config/caller.hpp"
#include "launch/adoption.hpp"

namespace clus::api::testing {

struct TestPrograms {
  launch::Installation installation;
  std::optional<launch::Adoption> adoption;
};

namespace {

Status add_own_computer(const TestRequest& request, launch::ChildSetup& setup) {
  if (config::variable_called("CLUSAPI_COMPUTER_NAME").empty()) return {};
  const auto status = perform_operation(request, "computer status");
  if (!status) return status.error();
  const Json& domain = status->at("domain");
  setup.variables.merge(launch::computer_variables(status->value("name", ""), status->value("netbiosName", ""),
                                                   domain.is_null() ? "" : domain.get<std::string>()));
  return {};
}

Result<Json> prepare_environment(const TestRequest& request) {
  end_programs_of_test();
  const auto programs = std::make_shared<TestPrograms>();
  programs->installation = {library_folder(), launch::locate_program(request.text("clusctl"))};
  launch::ChildSetup setup;
  if (config::variable_called(launch::kPreloadVariable) != "0")
    setup = programs->adoption.emplace(programs->installation).setup();
  if (const Status added = add_own_computer(request, setup); !added) return added.error();
  Json variables = Json::array();
  for (const auto& [name, value] : setup.variables) {
    if (valid_utf8(value) == value.size())
      variables.push_back({{"name", name}, {"value", value}});
    else
      setup.warnings.push_back(name + " cannot be extended for child processes, because it is not UTF-8.");
  }
  const std::lock_guard lock(process().fixture.mutex);
  process().fixture.programs = programs;
  return Json::object({{"variables", std::move(variables)}, {"warnings", setup.warnings}});
}

}  // namespace

void end_programs_of_test() {
  std::shared_ptr<TestPrograms> ended;  // outlives the lock
  const std::lock_guard lock(process().fixture.mutex);
  ended.swap(process().fixture.programs);
}

Operations program_operations() {
  using Type = Parameter::Type;
  return {{"test environment", {{"clusctl", Type::Text, true}}, prepare_environment}};
}

}  // namespace clus::api::testing
