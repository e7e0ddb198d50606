#pragma once
// Implements MI_Operation. The client either pulls the results, or receives them in a callback.
//
// A process-wide table owns each operation until the client closes it. A result is valid until the next one is taken.
// Without a callback, the starting thread does the work, and one thread at a time may pull. With a callback, the
// operation has its own thread. Any thread may cancel an operation.
#include "cim/subscription.hpp"
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

enum class Yields { Instances, Classes, Indications };

// The work of an MI operation: either a function that produces all results, or an event subscription.
struct Work {
  std::function<cim::Answer(const cim::IsCancelled&)> run{};
  std::shared_ptr<cim::Subscription> events{};
};

// Starts an MI operation, and stores its handle in `operation`. `prepare` runs at once on this thread, to copy the
// client's arguments; if it throws, the operation reports that error as its result.
void start_operation(const Session& session, Yields yields, Number flags, const OperationCallbacks* callbacks,
                     Operation* operation, const std::function<Work()>& prepare);

// Throws unless this thread has closed its synchronous operations of `session`. Windows would deadlock in closing such
// a session.
void require_closed_operations(const Session& session);

// Cancels all operations of `session`, and waits for their final callbacks.
void end_operations_of(const Session& session);

extern const OperationFT kOperationTable;

}  // namespace clus::wmi::mi
