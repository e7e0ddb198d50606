#include "wmi/mi/operation.hpp"

#include <atomic>

#include "wmi/mi/errors.hpp"

namespace clus::wmi::mi {
namespace {

// One result of an MI operation. The client's pointers into a Result stay valid until the next result is taken.
struct Result {
  std::shared_ptr<Instance> instance{}, details{};
  std::shared_ptr<Class> description{};
  bool has_more = false;
  Number code = kOk;
  std::wstring message{};
};

// The state of one MI_Operation: its work, its unread results, and the thread that runs its callbacks.
class Run {
 public:
  Run(const Session& its_session, Number flags, const std::function<Work()>& prepare) : session(its_session) {
    noting_failure([&] { work_ = prepare(); });
    reports_start_ = (flags & kReportOperationStarted) != 0 && answer_.failures.empty();
  }

  void perform() {
    if (work_.run) noting_failure([&] { answer_ = work_.run([this] { return is_cancelled_.load(); }); });
  }

  const Result& advance() {
    result_ = {.has_more = std::exchange(reports_start_, false)};
    if (result_.has_more) return result_;
    noting_failure([&] { take_object(); });
    if (result_.instance || result_.description || answer_.failures.empty()) return result_;
    const cim::Failure& failure = answer_.failures[0];
    return result_ = {.details = error_details(failure), .code = failure.cim_status(), .message = wide(failure.what())};
  }

  void deliver(Operation handle, Yields yields, const OperationCallbacks& to, Function<Operation*> acknowledge) {
    perform();
    for (bool has_more = true; has_more;) {
      const Result& next = advance();
      has_more = next.has_more;
      set(awaits_acknowledgement_, acknowledge != nullptr);
      const auto call = [&](auto callback, auto... object) {
        callback(&handle, to.callback_context, object..., has_more, next.code, text_or_null(next.message),
                 next.details.get(), acknowledge);
      };
      if (yields == Yields::Instances) call(to.instance_result, next.instance.get());
      if (yields == Yields::Classes) call(to.class_result, next.description.get());
      if (yields == Yields::Indications) call(to.indication_result, next.instance.get(), nullptr, nullptr);
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [&] { return !awaits_acknowledgement_ || (is_closed_ && !has_more); });
    }
  }

  // Does the work of a synchronous operation, whose results the client then fetches with pull_next().
  void perform_for_puller() {
    puller_ = GetCurrentThreadId();
    has_unread_results_ = true;
    perform();
  }

  const Result& pull_next() {
    puller_ = GetCurrentThreadId();
    has_unread_results_ = advance().has_more;
    return result_;
  }

  // Returns whether the calling thread fetches this synchronous operation's results. On Windows, only that thread
  // deadlocks if it closes the operation before the last result.
  bool is_pulled_by_this_thread() const { return puller_ == GetCurrentThreadId(); }
  bool has_unread_results() const { return has_unread_results_; }

  void go_on() { set(awaits_acknowledgement_, false); }

  void cancel() {
    is_cancelled_ = true;
    if (work_.events) work_.events->cancel();
  }

  // Closes the operation, and waits for its final callback as Windows does. Does not wait if called from that callback.
  void close() {
    std::unique_lock lock(mutex_);
    is_closed_ = true;
    changed_.notify_all();
    std::thread thread = std::move(thread_);
    lock.unlock();
    if (thread.get_id() == std::this_thread::get_id()) thread.detach();
    if (thread.joinable()) thread.join();
  }

  void start(std::function<void()> delivery) {
    const std::lock_guard lock(mutex_);
    thread_ = std::thread(std::move(delivery));
  }

  const Session session;

 private:
  void set(bool& flag, bool value) {
    const std::lock_guard lock(mutex_);
    flag = value;
    changed_.notify_all();
  }

  void noting_failure(const std::function<void()>& step) try { step(); } catch (const Refusal&) {
    answer_ = {.failures = {{cim::Code::InvalidParameter, "An argument is missing, or cannot be read."}}};
  } catch (...) {
    answer_ = {.failures = {current_failure()}};
  }

  // Moves the next instance, class or event into `result_`. If the operation failed, even the last object has
  // `has_more` set, because the error follows as a separate result.
  void take_object() {
    if (is_cancelled_) throw cim::Failure(cim::Code::Cancelled, "The operation was cancelled.");
    if (!work_.events && next_ >= answer_.instances.size()) return;
    const cim::Instance object = work_.events ? work_.events->next().value() : std::move(answer_.instances[next_++]);
    if (object.is_class) {
      Class* const made =
          new_class(description_of(object.type), namespace_of(*object.type).c_str(), wide(object.server).c_str());
      result_.description.reset(made, made->ft->delete_);
    } else {
      result_.instance = make_instance(object);
    }
    result_.has_more = work_.events || next_ < answer_.instances.size() || !answer_.failures.empty();
  }

  Work work_;
  cim::Answer answer_;
  std::size_t next_ = 0;
  bool reports_start_ = false;  // the next result is the empty one of MI_OPERATIONFLAGS_REPORT_OPERATION_STARTED
  Result result_;
  std::atomic<bool> is_cancelled_ = false, has_unread_results_ = false;
  std::atomic<DWORD> puller_ = 0;
  std::mutex mutex_;  // guards `awaits_acknowledgement_`, `is_closed_` and `thread_`
  std::condition_variable changed_;
  bool awaits_acknowledgement_ = false, is_closed_ = false;
  std::thread thread_;
};

// The process's open MI operations, by the number in their handles. Numbers are never reused, so a stale copy of a
// closed handle is refused.
struct OpenRuns {
  std::mutex mutex;
  std::map<std::uint64_t, std::shared_ptr<Run>> by_number;
  std::uint64_t last = 0;
};

OpenRuns& open_runs() {
  static auto* const runs = new OpenRuns();
  return *runs;
}

std::shared_ptr<Run> run_of(const Operation* operation) {
  const std::lock_guard lock(open_runs().mutex);
  const auto found = open_runs().by_number.find(required(operation).reserved1);
  if (found == open_runs().by_number.end()) throw Refusal{kInvalidParameter};
  return found->second;
}

// Fails a close call that would deadlock on Windows. Source: Microsoft, "MI_Operation_GetInstance" and
// "MI_Session_Close".
[[noreturn]] void refuse_early_close(const std::string& call, const char* remedy) {
  throw cim::Failure(cim::Code::Failed, call + " would never return. " + remedy, ERROR_POSSIBLE_DEADLOCK);
}

void close_operation(Operation* operation) {
  const auto run = run_of(operation);
  if (run->is_pulled_by_this_thread() && run->has_unread_results())
    refuse_early_close("MI_Operation_Close", "Read until moreResults is false, even after cancelling.");
  // Save the handle's number before closing, because the client's final callback may free `*operation`.
  const std::uint64_t number = operation->reserved1;
  run->close();
  const std::lock_guard lock(open_runs().mutex);
  open_runs().by_number.erase(number);
}

const Result& pull(Operation* operation, Boolean* has_more, Number* code, Text* message, const Instance** details) {
  const Result& next = run_of(operation)->pull_next();
  set_output(has_more, next.has_more);
  set_output(code, next.code);
  set_output(message, text_or_null(next.message));
  set_output(details, next.details.get());
  return next;
}

}  // namespace

const OperationFT kOperationTable{
    .close = Entry([](auto* operation) { close_operation(operation); }),
    .cancel = Entry([](auto* operation, Number) { run_of(operation)->cancel(); }),
    .get_session = Entry([](auto* operation, Session* session) { set_output(session, run_of(operation)->session); }),
    .get_instance = Entry([](auto* operation, auto* instance, auto... more) {
      set_output(instance, pull(operation, more...).instance.get());
    }),
    .get_indication = Entry([](auto* operation, auto* instance, Text* bookmark, Text* machine, auto... more) {
      set_output(bookmark, nullptr);
      set_output(machine, nullptr);
      set_output(instance, pull(operation, more...).instance.get());
    }),
    .get_class = Entry([](auto* operation, auto* description, auto... more) {
      set_output(description, pull(operation, more...).description.get());
    })};

void start_operation(const Session& session, Yields yields, Number flags, const OperationCallbacks* callbacks,
                     Operation* operation, const std::function<Work()>& prepare) {
  required(operation) = {};
  const auto run = std::make_shared<Run>(session, flags, prepare);
  {
    const std::lock_guard lock(open_runs().mutex);
    open_runs().by_number[++open_runs().last] = run;
    *operation = {open_runs().last, run.get(), &kOperationTable};
  }
  const OperationCallbacks to = callbacks ? *callbacks : OperationCallbacks{};
  if (yields == Yields::Instances ? !to.instance_result
      : yields == Yields::Classes ? !to.class_result
                                  : !to.indication_result)
    return run->perform_for_puller();
  const Function<Operation*> acknowledge = Entry([](auto* handle) { run_of(handle)->go_on(); });
  run->start([=, handle = *operation] {
    run->deliver(handle, yields, to, (flags & kManualAckResults) != 0 ? acknowledge : nullptr);
  });
}

void require_closed_operations(const Session& session) {
  std::unique_lock lock(open_runs().mutex);
  const bool has_open = std::ranges::any_of(open_runs().by_number, [&](const auto& each) {
    return each.second->session.reserved2 == session.reserved2 && each.second->is_pulled_by_this_thread();
  });
  lock.unlock();
  if (has_open) refuse_early_close("MI_Session_Close", "Close its operations first.");
}

void end_operations_of(const Session& session) {
  std::unique_lock lock(open_runs().mutex);
  const auto all = open_runs().by_number;
  lock.unlock();
  for (const auto& [number, run] : all) {
    if (run->session.reserved2 != session.reserved2) continue;
    run->cancel();
    run->close();
  }
}

}  // namespace clus::wmi::mi
