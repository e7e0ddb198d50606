#pragma once
// All that a host decides: it starts types, leads requests to the lives of their resources, times the calls into the
// DLL, and words the log. It has no thread, and its user calls one method at a time.
#include <deque>
#include <map>
#include <set>

#include "host/contract/life.hpp"

namespace clus::host {

inline constexpr Millis kBeatMs = 1'000;

class Monitor : private Life::Outside {
 public:
  // None of these calls the monitor before it returns.
  class World {
   public:
    virtual ~World() = default;
    virtual void call(const Call& call) = 0;  // on another thread; returned() follows
    virtual void send(const Notice& notice) = 0;
    virtual bool is_signalled(Event event) = 0;
    virtual void end() = 0;
  };

  // Has the DLL loaded.
  Monitor(World& world, const Clock& clock, Millis deadlock_ms);

  void ask(Request request);

  // A control goes on after its entry point has returned. Other calls may follow; returned() ends it.
  void continues(std::uint64_t call);
  void returned(std::uint64_t call, const Outcome& outcome);

  // The callbacks of the DLL. report() returns whether the worker is to go on.
  bool report(Handle handle, const Report& report);
  void signal_failure(Handle handle, const std::string& why);
  bool extend(std::uint64_t call, Millis timeout_ms);
  void log(Handle handle, log::Level level, const std::string& text);

  // Logs that a rule is broken, once for each resource and deed. `detail` may differ between repeats.
  void warn(Handle handle, Rule rule, const std::string& deed, const std::string& detail);
  void warn(Handle handle, Rule rule, const std::string& deed) override { warn(handle, rule, deed, ""); }
  void note_duration(const Call& call, Millis took_ms);

  // Does what is due. Call it again at next_due(), which every other method may bring forward.
  void advance();
  Millis next_due() const;

 private:
  struct Type {
    enum { New, Starting, Started } state = New;
    bool can_arbitrate = false;
    std::vector<Call> opens{};    // that wait for Startup
    std::deque<Call> controls{};  // that wait for Startup or for each other
    bool is_in_control = false;
  };
  struct Hosted {
    Life life;
    Millis due = kNever;
  };
  struct Running {
    Call call;  // without its input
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
  Life* life_of(Handle handle, const char* callback);
  std::string with_names(Handle handle, const std::string& text) const;
  Type& type_of(const std::string& name);

  World& world_;
  const Clock& clock_;
  const Millis deadlock_ms_;

  std::map<std::string, Type> types_;  // by folded name
  std::deque<std::string> startups_;
  bool is_starting_ = true;  // the loading, or a Startup

  std::map<std::string, Handle> handles_;  // by id
  std::map<Handle, Hosted> hosted_;
  Handle last_handle_ = 0;
  std::map<Handle, std::set<std::string>> warned_;

  std::map<std::uint64_t, Running> running_;
  std::uint64_t last_call_ = 0;

  std::set<std::pair<Millis, Handle>> agenda_;
  std::set<std::pair<Millis, std::uint64_t>> deadlines_;
  Millis beat_due_ = 0;
  Millis end_due_ = kNever;
};

}  // namespace clus::host
