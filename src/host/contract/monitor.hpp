#pragma once
// The logic of a resource host: starts resource types, routes requests to each resource's state machine
// (ResourceMachine), times the calls into the DLL, and formats log lines. The monitor has no thread and is not
// thread-safe.
#include <deque>
#include <map>
#include <set>

#include "host/contract/resource_machine.hpp"

namespace clus::host {

inline constexpr Millis kBeatMs = 1'000;

class Monitor : private ResourceMachine::Outside {
 public:
  // The actions that the monitor needs from its process: calling the DLL, sending messages and exiting. Implementations
  // must not call back into the monitor before returning.
  class World {
   public:
    virtual ~World() = default;
    virtual void call(const Call& call) = 0;  // calls the DLL on another thread, then Monitor::returned()
    virtual void send(const Notice& notice) = 0;
    virtual bool is_signalled(Event event) = 0;
    virtual void end() = 0;
  };

  // Creates the monitor, and starts loading the DLL.
  Monitor(World& world, const Clock& clock, Millis deadlock_ms);

  void ask(Request request);

  // Notes that a control entry point has returned, but the DLL will finish the work later with EndControlCall. Further
  // calls into the DLL can then start. Pass the final result to returned().
  void continues(std::uint64_t call);
  void returned(std::uint64_t call, const Outcome& outcome);

  // Handles the DLL's SetResourceStatus callback. Returns whether the DLL's worker thread should continue.
  bool report(Handle handle, const Report& report);
  void signal_failure(Handle handle, const std::string& why);
  bool extend(std::uint64_t call, Millis timeout_ms);
  void log(Handle handle, log::Level level, const std::string& text);

  // Logs a warning that the DLL broke a rule of the Resource API. `deed` says what the DLL did, and each deed is logged
  // once while the resource is open. `detail` is appended to the message.
  void warn(Handle handle, Rule rule, const std::string& deed, const std::string& detail);
  void warn(Handle handle, Rule rule, const std::string& deed) override { warn(handle, rule, deed, ""); }
  void note_duration(const Call& call, Millis took_ms);

  // Runs the timers that are due: health checks, timeouts and the heartbeat. Call this again at next_due(), which any
  // other method can make earlier.
  void advance();
  Millis next_due() const;

 private:
  struct Type {
    enum { New, Starting, Started } state = New;
    bool can_arbitrate = false;
    std::vector<Call> opens{};    // Open calls that wait for Startup
    std::deque<Call> controls{};  // type controls that wait for Startup or for an earlier control
    bool is_in_control = false;
  };
  struct Hosted {
    ResourceMachine machine;
    Millis due = kNever;
  };
  struct Running {
    Call call;  // the call in progress, without its input buffers, to save memory
    Millis limit_ms;
    Millis due;
    bool continues = false;
  };

  void call(Call call) override;
  void send(const Notice& notice) override { world_.send(notice); }
  bool is_signalled(Event event) override { return world_.is_signalled(event); }

  void answer(std::uint64_t request, const Answer& answer);
  void quit();
  void enter(Call call);
  void free_lane(const Call& call, const Outcome& outcome);
  void started(const std::string& name, const Answer& outcome);
  void serve_type(const std::string& name);
  void serve_startups();
  void advance_life(Handle handle);
  ResourceMachine* machine_of(Handle handle, const char* callback);
  std::string with_names(Handle handle, const std::string& text) const;
  Type& type_of(const std::string& name);

  World& world_;
  const Clock& clock_;
  const Millis deadlock_ms_;

  std::map<std::string, Type> types_;  // by case-folded type name
  std::deque<std::string> startups_;
  bool is_starting_ = true;  // the DLL is loading, or a Startup call is in progress

  std::map<std::string, Handle> handles_;  // by resource ID
  std::map<Handle, Hosted> hosted_;
  Handle last_handle_ = 0;
  std::map<Handle, std::set<std::string>> warned_;

  std::map<std::uint64_t, Running> running_;
  std::uint64_t last_call_ = 0;

  std::set<std::pair<Millis, Handle>> timers_;
  std::set<std::pair<Millis, std::uint64_t>> deadlines_;
  Millis beat_due_ = 0;
  Millis end_due_ = kNever;
};

}  // namespace clus::host
