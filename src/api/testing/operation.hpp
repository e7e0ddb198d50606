#pragma once
// The operations of the test interface. docs/reference/test-interface.md
//
// To add an operation or an argument, extend the table of its subject and the /// comment above it, from which
// tools/write-test-interface generates that page. Raise CLUSAPI_TEST_VERSION once for each release.
// Nothing that a released version has may change.
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/testing/arguments.hpp"
#include "engine/engine.hpp"
#include "model/draft.hpp"

namespace clus::api::testing {

class HostedDlls;

// What the requests of one session share.
struct Session {
  std::shared_ptr<engine::Engine> engine;
  std::function<void(const std::string&)> notify;
  std::uint32_t version = 0;                    // of the interface, as the caller has asked for it
  std::optional<std::uint64_t> change_count{};  // of the store, when `revision` was read
  store::Revision revision = 0;
  void* handle = nullptr;                    // its own
  std::shared_ptr<engine::Engine> buffer{};  // in memory, until "store flush"
  std::optional<model::Draft> draft{};       // if that buffer began with the existing state
  std::unique_ptr<engine::PlayedComputers::Role> role{};
  std::unique_ptr<store::Owners::Hold> program{};  // of "computer attach"
  std::shared_ptr<HostedDlls> dlls{};  // comes last, because it uses the other members until it is destroyed
};

struct TestRequest {
  Session& session;
  std::string cluster;
  Json arguments;

  engine::Engine& engine() const { return *session.engine; }
  std::string text(const char* name) const { return arguments.value(name, std::string()); }
  bool flag(const char* name) const { return arguments.value(name, false); }

  // Returns whether the name of a function includes all its later forms, which began with version 3.
  bool includes_later_forms() const { return session.version >= 3; }

  // Applies what is due, and returns the id of the cluster. Fails without a quorum.
  Result<std::string> running_cluster() const;

  // Fails with NotSupported on a site. `action` ends the sentence "A site cannot ...".
  Status refuse_on_site(const char* action) const;
};

struct Operation {
  std::string_view name;
  Parameters parameters;
  Result<Json> (*perform)(const TestRequest&);
  bool cuts_power = false;  // it may, and so returns only when the programs of that computer are dead
};
inline constexpr bool kCutsPower = true;
using Operations = std::vector<Operation>;

// It concerns the process, has an empty reply, and needs no session. So it opens no state folder by itself.
struct ProcessOperation {
  std::string_view name;
  Parameters parameters;
  Status (*perform)(const Json& arguments);
};
std::vector<ProcessOperation> process_operations();

// Performs another operation for the same session and cluster.
Result<Json> perform_operation(const TestRequest& request, std::string_view name);

Operations access_operations();
Operations call_operations();
Operations clock_operations();
Operations fixture_operations();
Operations cluster_operations();
Operations computer_operations();
Operations computer_system_operations();
Operations dll_operations();
Operations fault_operations();
Operations group_operations();
Operations health_operations();
Operations layout_operations();
Operations membership_operations();
Operations program_operations();
Operations strict_operations();

// The operation "test begin".
Status begin_test(const Json& arguments);

// Stops the agents and undoes "test environment". Returns warnings.
std::vector<std::string> end_programs_of_test();

// A long array as its text, which takes a fraction of the memory of its values.
class ArrayReply {
 public:
  void add(const Json& item);
  Json finish() &&;  // a binary value, which the session passes on as it is

 private:
  std::vector<std::uint8_t> text_{'['};
};

// Returns the reply of an operation that has nothing to tell.
inline Result<Json> empty_reply(Status done) { return done ? Result<Json>(Json::object()) : done.error(); }

}  // namespace clus::api::testing
