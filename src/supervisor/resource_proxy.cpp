#include "supervisor/resource_proxy.hpp"

#include <utility>

namespace clus::supervisor {

using failover::Task;

ResourceProxy::ResourceProxy(Dispatcher& dispatcher, Hosts& hosts, std::string id, model::DllResource dll_resource,
                             std::function<void()> initialized)
    : dispatcher_(dispatcher),
      hosts_(hosts),
      id_(std::move(id)),
      dll_resource_(std::move(dll_resource)),
      initialized_(std::move(initialized)) {}

void ResourceProxy::follow(model::DllResource dll_resource, Place place) {
  const host::Resource before = described();
  if (place.node != place_.node) is_due_to_open_ = place.node != 0;
  dll_resource_ = std::move(dll_resource);
  place_ = std::move(place);
  is_gone_ = false;
  if (process_ && described() != before) process_->host->update(id_, described());
}

void ResourceProxy::leave() {
  dll_resource_.order = {};
  dll_resource_.is_online = dll_resource_.may_run = false;
  place_ = {};
  is_gone_ = true;
}

void ResourceProxy::order(Task task, Told done, Told fails) { order_ = Order{task, std::move(done), std::move(fails)}; }

void ResourceProxy::control(host::Control control, Replied replied) {
  controls_.push_back({std::move(control), std::move(replied)});
}

// Wraps `told` as the completion callback of a call to the resource host. The wrapper runs `told` in the supervisor's
// thread, and then resumes the queued requests.
host::Host::Done ResourceProxy::then(Told told) {
  ++calls_in_host_;
  return [&dispatcher = dispatcher_, weak = weak_from_this(), told = std::move(told)](const host::Answer& answer) {
    dispatcher.post([weak, told, answer] {
      const auto proxy = weak.lock();
      if (!proxy) return;
      --proxy->calls_in_host_;
      if (told) told(answer);
      proxy->tend();
    });
  };
}

host::Resource ResourceProxy::described() const {
  return {dll_resource_.name,
          dll_resource_.type,
          dll_resource_.intervals.looks_alive_ms,
          dll_resource_.intervals.is_alive_ms,
          dll_resource_.pending_ms,
          dll_resource_.deadlock_ms};
}

bool ResourceProxy::is_misplaced() {
  if (runs_ || orders_in_host_ > 0) return false;
  if (process_->node != place_.node || process_->is_separate != dll_resource_.is_separate) return true;
  return (order_ || !controls_.empty()) && !hosts_.is_wanted(*process_, dll_resource_.type);
}

void ResourceProxy::tend() {
  if (is_busy_) return;
  if (process_ && process_->end()) {
    if (calls_in_host_ > 0) return;  // wait for the answers to the dead host's outstanding calls
    missed_close_ = dispatcher_.settings.plays_all_nodes();
    lose({host::kHostEnded, *std::exchange(process_, {})->end()});
  }
  if (!process_) return tend_closed();
  const bool ends_by_force =
      order_ && (order_->task == Task::Terminate || (order_->task == Task::Stop && orders_in_host_ > 0));
  if (ends_by_force) return terminate();
  if (is_misplaced()) return close();
  pass_controls();
  if (order_) pass_order();
}

void ResourceProxy::tend_closed() {
  if (order_ && order_->task != Task::Start) std::exchange(order_, {})->done({});
  if (!is_due_to_open_ && !order_ && controls_.empty()) return;
  if (place_.node == 0)
    refuse_all({Error::HostNodeNotAvailable, "The resource has moved, or its node is down. Try again."});
  else if (!place_.is_starting)
    open();
}

void ResourceProxy::open() {
  is_due_to_open_ = false;
  auto found = hosts_.find(place_.node, place_.node_name, dll_resource_.type, dll_resource_.is_separate);
  if (!found) return refuse_all({found.error(), std::string(cause::kept_for(found.error()))});
  process_ = *std::move(found);
  is_busy_ = true;
  process_->host->open(id_, described(), then([this, name = dll_resource_.name](const host::Answer& answer) {
                         if (answer.status == Error::None) return introduce();
                         fail_to_open(name, answer);
                       }));
}

// Handles a failed Open call of the DLL: schedules a retry, or fails the waiting requests. If a simulated node's host
// died without Close, first ends the DLL's idle hosts and retries once: they share the computer, and may keep the dead
// host's named objects alive.
void ResourceProxy::fail_to_open(const std::string& name, const host::Answer& answer) {
  is_busy_ = false;
  const std::string file = process_->file;
  const failover::NodeNumber node = std::exchange(process_, {})->node;
  // Retry if the resource was renamed or moved during Open, which may have caused the failure.
  is_due_to_open_ = name != dll_resource_.name || node != place_.node;
  if (!is_due_to_open_ && std::exchange(missed_close_, false)) is_due_to_open_ = hosts_.end_unused(file);
  if (is_due_to_open_) return;
  if (!order_) dispatcher_.warn(place_.node_name + ": " + answer.why);
  refuse_all(answer);
}

void ResourceProxy::introduce() {
  missed_close_ = false;
  host::Host& host = *process_->host;
  if (!dll_resource_.is_initialized && initialized_)
    host.control(id_, notice_of_creation(), then([this](const host::Answer&) { std::exchange(initialized_, {})(); }));
  const auto learn = [this](const host::Answer& answer) {
    asks_for_reasons_ = asks_for_reasons(answer);
    is_busy_ = false;
    if (answer.status == host::kHostEnded) refuse_all(answer);
  };
  host.control(id_, question_of_characteristics(Addressee::Resource), then([this, learn](const host::Answer& answer) {
                 if (answer.status != Error::InvalidFunction) return learn(answer);
                 process_->host->type_control(dll_resource_.type, question_of_characteristics(Addressee::Type),
                                              then(learn));
               }));
}

void ResourceProxy::refuse_all(const host::Answer& refusal) {
  is_due_to_open_ = false;
  for (const Question& each : std::exchange(controls_, {}))
    if (each.replied) each.replied({false, refusal.status, refusal.why});
  if (order_ && order_->task == Task::Start) std::exchange(order_, {})->done(refusal);
}

void ResourceProxy::close() {
  if (is_gone_) pass_controls();
  is_busy_ = true;
  process_->host->close(id_, then([this](const host::Answer&) {
                          process_ = {};
                          is_busy_ = false;
                          is_due_to_open_ = place_.node != 0;
                        }));
}

// Sends the queued control codes to the resource host. Holds back CLUSCTL_RESOURCE_DELETE until a pending Terminate is
// done: on a real machine, the two take different routes, so DELETE can arrive first.
void ResourceProxy::pass_controls() {
  const bool is_ending =
      (runs_ || has_order()) && dll_resource_.order.task == Task::Terminate && !dll_resource_.is_held_back;
  for (Question& each : std::exchange(controls_, {})) {
    if (is_ending && tells_of_deletion(each.control)) {
      controls_.push_back(std::move(each));
      continue;
    }
    const host::Control asked{each.control.code, {}, each.control.room};
    process_->host->control(id_, each.control, then([asked, replied = each.replied](const host::Answer& answer) {
                              if (replied) replied(reply_of(asked, answer));
                            }));
  }
}

void ResourceProxy::pass_order() {
  const Order order = *std::exchange(order_, {});
  const bool starts = order.task == Task::Start;
  if (!starts && runs_ && asks_for_reasons_) process_->host->control(id_, notice_of_reason(dll_resource_), then({}));
  fails_ = {};
  ++orders_in_host_;
  auto done = then([this, order, starts](const host::Answer& answer) {
    --orders_in_host_;
    runs_ = starts && answer.status == Error::None;
    fails_ = order.fails;
    order.done(answer);
  });
  if (starts)
    process_->host->online(id_, std::move(done));
  else
    process_->host->offline(id_, std::move(done), hints_of_stop(dll_resource_, place_.destination));
}

// Terminates the resource. Always reports success, because the host process exits if Terminate does not return.
void ResourceProxy::terminate() {
  is_busy_ = true;
  fails_ = {};
  ++orders_in_host_;
  const auto send = [this, done = std::exchange(order_, {})->done](const host::Answer&) {
    process_->host->terminate(id_, then([this, done](const host::Answer&) {
                                --orders_in_host_;
                                is_busy_ = runs_ = false;
                                done({});
                              }));
  };
  if (runs_ && asks_for_reasons_ && calls_in_host_ == 0)
    process_->host->control(id_, notice_of_reason(dll_resource_), then(send));
  else
    send({});
}

void ResourceProxy::fail(const Process& process, const host::Answer& answer) {
  if (&process != process_.get()) return;
  lose(answer);
  tend();
}

void ResourceProxy::lose(const host::Answer& failure) {
  if (std::exchange(runs_, false) && fails_) fails_(failure);
}

}  // namespace clus::supervisor
