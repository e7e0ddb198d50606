#pragma once
// Passes the calls for one resource to the host of its DLL. The resource is open in at most one host, and is closed
// there before another host opens it.
//
//            it is new, has a new owner,           Online
//            or has a pending request            ---------->
//   Closed ------------------------------> Open               Running
//      ^                                    |    <----------     |
//      |   Close: it is deleted, or has     |    Offline, Terminate, a failure
//      +--- another owner or monitor -------+                    |
//      '--------------------- its host ends ---------------------'
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "supervisor/hosts.hpp"
#include "supervisor/notices.hpp"

namespace clus::supervisor {

class ResourceProxy : public std::enable_shared_from_this<ResourceProxy> {
 public:
  using Told = std::function<void(const host::Answer&)>;
  using Replied = std::function<void(const model::DllReply&)>;

  // The node on which the resource should be open. `node` is 0 if the owner is down, or another supervisor runs it.
  struct Place {
    failover::NodeNumber node = 0;
    std::string node_name{};
    std::string destination{};  // name of the node to which the resource's group is moving
    bool is_starting = false;   // the node's DLLs have not yet answered the STARTING_PHASE controls
  };

  // Creates the proxy of resource `id`. Calls `initialized` once the DLL has answered CLUSCTL_RESOURCE_INITIALIZE.
  ResourceProxy(Dispatcher& dispatcher, Hosts& hosts, std::string id, model::DllResource dll_resource,
                std::function<void()> initialized);

  // Updates the resource's stored state and owner node. Like leave(), order() and control(), takes effect at the next
  // tend().
  void follow(model::DllResource dll_resource, Place place);
  void leave();  // marks the resource as deleted, or as no longer run by a DLL
  void order(failover::Task task, Told done, Told fails);
  void control(host::Control control, Replied replied = {});

  void tend();
  // Handles a resource failure that the host process reports. Ignores a process that no longer has the resource.
  void fail(const Process& process, const host::Answer& answer);

  const model::DllResource& dll_resource() const { return dll_resource_; }
  bool runs() const { return runs_; }
  bool is_gone() const { return is_gone_; }
  bool has_order() const { return order_ || orders_in_host_ > 0; }
  bool is_idle() const { return calls_in_host_ == orders_in_host_ && controls_.empty() && !is_busy_; }
  bool is_over() const { return is_gone_ && !process_ && calls_in_host_ == 0; }

 private:
  struct Order {
    failover::Task task = failover::Task::None;
    Told done{}, fails{};
  };
  struct Question {
    host::Control control;
    Replied replied;
  };

  host::Host::Done then(Told told);
  host::Resource described() const;
  bool is_misplaced();

  void tend_closed();
  void open();
  void fail_to_open(const std::string& name, const host::Answer& answer);
  void introduce();
  void refuse_all(const host::Answer& refusal);
  void close();
  void pass_controls();
  void pass_order();
  void terminate();
  void lose(const host::Answer& failure);

  Dispatcher& dispatcher_;
  Hosts& hosts_;
  const std::string id_;
  model::DllResource dll_resource_;
  Place place_;
  std::function<void()> initialized_;  // called once the DLL has answered CLUSCTL_RESOURCE_INITIALIZE, then null

  std::optional<Order> order_;     // the operation that is waiting to be sent to the host
  std::deque<Question> controls_;  // control codes that are waiting to be sent to the host
  Told fails_;

  std::shared_ptr<Process> process_;
  int calls_in_host_ = 0, orders_in_host_ = 0;
  bool is_busy_ = false;  // the resource is being opened, terminated or closed, so other requests wait
  bool runs_ = false;
  // Whether to open the resource even though no request waits. Each attempt clears it, so a DLL that crashes in Open is
  // not restarted forever.
  bool is_due_to_open_ = false;
  bool missed_close_ = false;  // the resource's last host, on a simulated node, ended without calling Close
  bool asks_for_reasons_ = false;
  bool is_gone_ = false;
};

}  // namespace clus::supervisor
