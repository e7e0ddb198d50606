#pragma once
// A direct D-Bus connection to systemd, shared by all threads. It needs no bus daemon, and reconnects after a failure.
#include <systemd/sd-bus.h>

#include <cstdint>
#include <functional>
#include <list>
#include <string>
#include <vector>

#include "runner/processes/failures.hpp"
#include "runner/processes/posix.hpp"

namespace clus::runner::processes {

bool has_systemd();

// An error reply from systemd. Any other Failure of a call means that systemd has not replied.
struct BusRefusal : Failure {
  using Failure::Failure;
};

class Bus {
 public:
  using Values = std::vector<std::string>;  // the values of a message as strings, with containers flattened

  // `listener` gets the path of each systemd object that changes, or an empty path if any may have changed. The
  // listener must not use the bus.
  explicit Bus(std::function<void(const std::string& path)> listener) : listener_(std::move(listener)) {}
  ~Bus();

  // NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): it misses the end of a function in a temporary aggregate
  // Calls a method of systemd's manager. `types` and `arguments` are as for sd_bus_message_append().
  template <class... Arguments>
  Values call(const std::stop_token& token, const char* method, const char* types, Arguments... arguments) {
    return ask({kManagerPath, kManager, method, false, writer(types, arguments...)}, token);
  }

  // Calls a method that queues a systemd job, waits for the job, and returns its result, such as "done".
  template <class... Arguments>
  std::string run_job(const std::stop_token& token, const char* method, const char* types, Arguments... arguments) {
    return ask({kManagerPath, kManager, method, true, writer(types, arguments...)}, token).at(0);
  }

  Values property(const std::stop_token& token, const std::string& path, const char* interface, const char* name) {
    return ask({path.c_str(), kProperties, "Get", false, writer("ss", interface, name)}, token);
  }
  // NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

 private:
  static constexpr const char* kManagerPath = "/org/freedesktop/systemd1";
  static constexpr const char* kManager = "org.freedesktop.systemd1.Manager";
  static constexpr const char* kProperties = "org.freedesktop.DBus.Properties";

  using Writer = std::function<int(sd_bus_message*)>;

  struct Question {
    const char *path = nullptr, *interface = nullptr, *method = nullptr;
    bool makes_job = false;
    Writer write{};
    std::uint64_t cookie = 0;
    std::string job{};
    bool is_over = false, is_refused = false, is_lost = false;
    Values answer{};
  };

  template <class... Arguments>
  static Writer writer(const char* types, Arguments... arguments) {
    return [=](sd_bus_message* message) { return sd_bus_message_append(message, types, arguments...); };
  }

  Values ask(Question question, const std::stop_token& token);
  void connect();
  void disconnect();
  void pump(const std::stop_token& token);
  void take(sd_bus_message* message);

  const std::function<void(const std::string&)> listener_;
  std::mutex mutex_;
  std::condition_variable_any changed_;
  sd_bus* connection_ = nullptr;
  std::list<Question*> questions_;
  Descriptor bell_;
  std::jthread pump_;
};

}  // namespace clus::runner::processes
