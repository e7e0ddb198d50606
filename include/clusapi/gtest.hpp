// A GoogleTest fixture that gives each test its own cluster. It needs C++17 and nlohmann/json. docs/guides/testing.md
//
//   struct Failover : clusapi::ClusterTest { Failover() { options.instant = true; } };
//   TEST_F(Failover, LeavesALostNode) { AddGroup("Web", "N1"); NodeDown("N1"); EXPECT_NE(Owner("Web"), "N1"); }
//
// Strings are UTF-8. A step that fails throws std::runtime_error with its cause, which fails the test.
#ifndef CLUSAPI_GTEST_HPP
#define CLUSAPI_GTEST_HPP

#include <clusapi.h>
#include <clusapi/testing.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <mutex>
#include <nlohmann/json.hpp>
#include <optional>
#include <random>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

// The path of clusctl. By default the shell searches for it.
#ifndef CLUSAPI_CLUSCTL
#define CLUSAPI_CLUSCTL "clusctl"
#endif

namespace clusapi {

// A setting without a value keeps that of its environment variable.
struct ClusterOptions {
  std::string name;                               // default: that of the file, or C1
  std::optional<std::vector<std::string>> nodes;  // default: N1, N2 and N3. An empty list creates no cluster
  std::vector<std::string> addresses;             // such as 10.0.0.10/24
  std::string file;                               // a cluster file, instead of nodes and addresses
  std::optional<bool> instant, strict;
  std::string release, computer_name;
  std::map<std::string, std::string> environment;  // further variables, such as CLUSAPI_CONFIG
};

// The values are those of the JSON trace.
struct RecordedCall {
  std::string function;
  nlohmann::json arguments, result, outputs;
  DWORD error = ERROR_SUCCESS;
};

namespace detail {

using Path = std::filesystem::path;

inline Path FromUtf8(const std::string& text) {
#if defined(_WIN32)
  std::wstring wide(text.size() + 1, L'\0');
  MultiByteToWideChar(CP_UTF8, 0, text.c_str(), -1, wide.data(), static_cast<int>(wide.size()));
  return wide.c_str();
#else
  return text;
#endif
}

// Sets environment variables for its lifetime. An empty value removes one.
class Variables {
 public:
  Variables() = default;
  Variables(const Variables&) = delete;
  Variables& operator=(const Variables&) = delete;
  ~Variables() {
    for (const auto& each : before_) Exchange(each.first, each.second);
  }

  void Set(const Path& name, const Path& value) { before_.emplace(name, Exchange(name, value)); }

 private:
  static Path Exchange(const Path& name, const Path& value) {
#if defined(_WIN32)
    std::wstring before(32768, L'\0');
    before.resize(GetEnvironmentVariableW(name.c_str(), before.data(), static_cast<DWORD>(before.size())));
    _wputenv_s(name.c_str(), value.c_str());
#else
    const char* const set = std::getenv(name.c_str());
    std::string before = set ? set : "";
    value.empty() ? unsetenv(name.c_str()) : setenv(name.c_str(), value.c_str(), 1);
#endif
    return before;
  }

  std::map<Path, Path> before_;
};

inline std::string Quoted(const std::string& word) {
#if defined(_WIN32)
  if (word.find_first_of("\"%\n") != std::string::npos) throw std::runtime_error("cmd.exe would change " + word);
  return '"' + word + std::string(word.size() - (word.find_last_not_of('\\') + 1), '\\') + '"';
#else
  std::string text = "'";
  for (const char letter : word) text += letter == '\'' ? "'\\''" : std::string(1, letter);
  return text + '\'';
#endif
}

// The shell sets the variables, because other threads may be reading those of this process.
inline std::string OutputOf(const std::string& line) {
#if defined(_WIN32)
  std::FILE* const pipe =
      _wpopen(FromUtf8("set CLUSAPI_TRACE=0&& set CLUSCTL_BYPASS_FAULTS=1&& " + line).c_str(), L"r");
  const auto finish = _pclose;
#else
  std::FILE* const pipe = popen(("CLUSAPI_TRACE=0 CLUSCTL_BYPASS_FAULTS=1 " + line).c_str(), "r");
  const auto finish = pclose;
#endif
  std::string output;
  for (int letter = 0; pipe && (letter = std::fgetc(pipe)) != EOF;) output += static_cast<char>(letter);
  if (!pipe || finish(pipe) != 0) throw std::runtime_error("This command failed; see standard error: " + line);
  return output;
}

inline void Check(DWORD code) {
  if (code == ERROR_SUCCESS) return;
  WCHAR cause[1001];
  DWORD length = 1001;
  if (ClusapiGetErrorCause(cause, &length) != ERROR_SUCCESS) length = 0;
  const auto text = Path(std::u16string(cause, cause + length)).u8string();
  throw std::runtime_error("Win32 error " + std::to_string(code) + ": " + std::string(text.begin(), text.end()));
}

}  // namespace detail

// Set `options` in the constructor of a derived fixture. One that overrides SetUp() or TearDown() calls these, too.
class ClusterTest : public ::testing::Test {
 public:
  using Json = nlohmann::json;
  using Words = std::vector<std::string>;

  ~ClusterTest() override { End(); }

  HCLUSTER Handle() const { return handle_; }  // null if no cluster was created
  const std::string& Name() const { return name_; }
  const std::filesystem::path& Folder() const { return folder_; }

  // Performs an operation of the test interface, and returns its reply.
  Json Request(const char* operation, const Json& arguments = Json::object()) {
    RequireBegun();
    const std::lock_guard<std::mutex> lock(requesting_);
    const char* reply = nullptr;
    detail::Check(ClusapiTestRequest(session_, name_.c_str(), operation, arguments.dump().c_str(), &reply));
    return Json::parse(reply);
  }

  // Runs clusctl on this cluster, and returns its output. It triggers no function fault.
  std::string Ctl(const Words& words) {
    RequireBegun();
    std::string line = detail::Quoted(CLUSAPI_CLUSCTL) + (name_.empty() ? "" : " --cluster " + detail::Quoted(name_));
    for (const std::string& word : words) line += ' ' + detail::Quoted(word);
    return detail::OutputOf(line);
  }

  // Creates a group with a Generic Service of the same name, and brings it online.
  void AddGroup(const std::string& name, const std::string& owner) {
    Ctl({"group", "create", "--", name});
    Ctl({"resource", "create", "--group=" + name, "--type=Generic Service", "--", name});
    Ctl({"resource", "set", "--private", "--", name, "ServiceName=" + name});
    Ctl({"group", "online", "--wait", "--", name, owner});
  }

  // `kind` is "node", "group", "resource", "network" or "interface".
  std::string State(const std::string& kind, const std::string& name) { return Show(kind, name).at("state"); }
  std::string Owner(const std::string& group) { return Show("group", group).at("owner"); }
  void Settle() { Ctl({"wait", "settled"}); }

  void NodeDown(const std::string& node) { Request("node down", {{"node", node}}); }
  void NodeUp(const std::string& node) { Request("node up", {{"node", node}}); }

  // Starts a program in the background on a simulated computer, and returns its number. It ends with the test.
  int StartAgent(const std::string& computer, const Words& command) {
    return Request("agent start", {{"computer", computer}, {"command", command}}).at("number");
  }
  void StopAgent(int agent) { Request("agent stop", {{"number", agent}}); }
  std::string AgentOutput(int agent) { return Request("agent output", {{"number", agent}}).at("output"); }

  // Returns nothing while it runs, and 137 after StopAgent() or after its computer was switched off.
  std::optional<int> AgentExitCode(int agent) {
    const Json code = Request("agent status", {{"number", agent}}).at("exitCode");
    return code.is_null() ? std::nullopt : std::optional<int>(code.get<int>());
  }

  int WaitForAgent(int agent, std::chrono::milliseconds timeout = std::chrono::minutes(1)) {
    for (const auto begin = std::chrono::steady_clock::now();;) {
      if (const auto code = AgentExitCode(agent)) return *code;
      if (std::chrono::steady_clock::now() - begin >= timeout) throw std::runtime_error("The agent still runs.");
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }

  // Takes the arguments of "fault add", and returns the number of the fault.
  int AddFault(const Json& fault) { return Request("fault add", fault).at("number"); }
  int Hits(int fault) { return Request("fault hits", {{"number", fault}}).at("hits"); }
  void ClearFault(int fault) { Request("fault end", {{"number", fault}}); }

  void Advance(std::chrono::milliseconds duration) { Request("clock advance", {{"ms", duration.count()}}); }
  void AdvanceUntil(const std::string& time_of_day) { Request("clock advance", {{"until", time_of_day}}); }

  // Keeps the next "start" or "stop" of a resource pending, and completes it.
  void Hold(const std::string& resource, const std::string& at = "start") {
    Request("resource hold", {{"resource", resource}, {"at", at}});
  }
  void Release(const std::string& resource, DWORD error = ERROR_SUCCESS) {
    Request("resource release", {{"resource", resource}, {"error", error}});
  }

  // Returns the calls of all processes since a mark. The name of a function includes its Ex forms.
  std::vector<RecordedCall> Calls(const std::string& function = "", std::uint64_t since = 0) {
    std::vector<RecordedCall> calls;
    for (Json& each :
         Request("calls list", {{"function", function.empty() ? Json() : Json(function)}, {"since", since}}))
      calls.push_back({each["function"].get<std::string>(), each["arguments"], each["result"], each["outputs"],
                       each.contains("error") ? each["error"]["value"].get<DWORD>() : 0});
    return calls;
  }
  std::uint64_t Mark() { return Request("calls mark").at("mark"); }

  // After TearDown(): open handles, untriggered faults, and calls that Windows would fail. They are printed, too.
  const Words& Warnings() const { return warnings_; }

 protected:
  void SetUp() override {
    const Words nodes = options.nodes.value_or(options.file.empty() ? Words{"N1", "N2", "N3"} : Words());
    if (nodes.empty() ? !options.addresses.empty() : !options.file.empty())
      throw std::runtime_error("Give either a file, or nodes with their addresses.");
    name_ = options.name.empty() && options.file.empty() ? "C1" : options.name;
    used_options_ = OptionsAsJson();
    SetVariables();
    detail::Check(ClusapiTestRequest(nullptr, nullptr, "test begin", nullptr, nullptr));
    detail::Check(ClusapiTestOpen(CLUSAPI_TEST_VERSION, nullptr, nullptr, &session_));
    Words create{"cluster", "create", name_};
    for (const std::string& each : nodes) create.push_back("--node=" + each);
    for (const std::string& each : options.addresses) create.push_back("--ip=" + each);
    if (!nodes.empty()) Ctl(create);
    if (!options.file.empty()) Ctl({"apply", "--", options.file});
    PrepareChildren();
    if (Request("cluster list").empty()) return;
    const Json opened = Request("test open");
    name_ = opened.at("name").get<std::string>();
    handle_ = reinterpret_cast<HCLUSTER>(opened.at("handle").get<std::uintptr_t>());
  }

  void TearDown() override { End(); }

  ClusterOptions options;

 private:
  void RequireBegun() const {
    if (!session_) throw std::runtime_error("The cluster exists only between ClusterTest::SetUp() and TearDown().");
  }

  Json Show(const std::string& kind, const std::string& name) {
    return Json::parse(Ctl({"--json", kind, "show", "--", name}));
  }

  Json OptionsAsJson() const {
    return Json::array(
        {options.name, options.nodes ? Json(*options.nodes) : Json(), options.addresses, options.file, Settings()});
  }

  std::map<std::string, std::string> Settings() const {
    auto all = options.environment;
    if (options.instant) all["CLUSAPI_INSTANT"] = *options.instant ? "1" : "0";
    if (options.strict) all["CLUSAPI_STRICT"] = *options.strict ? "1" : "0";
    if (!options.release.empty()) all["CLUSAPI_RELEASE"] = options.release;
    if (!options.computer_name.empty()) all["CLUSAPI_COMPUTER_NAME"] = options.computer_name;
    return all;
  }

  void SetVariables() {
    std::random_device chance;
    folder_ = std::filesystem::absolute(std::filesystem::temp_directory_path()) /
              ("clusapi-" + std::to_string(chance()) + std::to_string(chance()));
    variables_.emplace();
    for (const auto& each : Settings()) variables_->Set(each.first, detail::FromUtf8(each.second));
    variables_->Set("CLUSAPI_STATE_DIR", folder_);
  }

  void PrepareChildren() {
    const Json children = Request("test environment", {{"clusctl", CLUSAPI_CLUSCTL}});
    for (const Json& each : children.at("variables"))
      variables_->Set(each.value("name", ""), detail::FromUtf8(each.value("value", "")));
    children.at("warnings").get_to(warnings_);
  }

  void End() {
    if (!variables_) return;
    EXPECT_TRUE(OptionsAsJson() == used_options_) << "The options changed after SetUp(). Set them in the constructor.";
    const char* reply = nullptr;
    if (ClusapiTestRequest(session_, nullptr, "test end", nullptr, &reply) == ERROR_SUCCESS)
      for (const Json& each : Json::parse(reply)) warnings_.push_back(each.get<std::string>());
    ClusapiTestClose(session_);
    session_ = nullptr;
    handle_ = nullptr;
    variables_.reset();
    for (std::size_t i = 0; i < warnings_.size(); ++i) {
      std::cerr << "Warning: " << warnings_[i] << '\n';
      RecordProperty("warning" + std::to_string(i + 1), warnings_[i]);
    }
    if (std::ifstream log(folder_ / "cluster.log"); HasFailure() && log.peek() != EOF)
      std::cerr << "Cluster log:\n" << log.rdbuf();
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  std::string name_;
  std::filesystem::path folder_;
  std::optional<detail::Variables> variables_;
  Json used_options_;
  std::mutex requesting_;
  HCLUSTEST session_ = nullptr;
  HCLUSTER handle_ = nullptr;
  Words warnings_;
};

}  // namespace clusapi

#endif  // CLUSAPI_GTEST_HPP
