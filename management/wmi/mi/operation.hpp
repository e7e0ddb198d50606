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

// What an operation does: either `run` produces its results, or `events` does. Holds copies of the client's arguments.
struct Work {
  std::function<cim::Answer(const cim::IsCancelled&)> run{};
  std::shared_ptr<cim::Subscription> events{};
};

// Starts an operation, and stores its handle in `operation`. Calls `prepare` at once on this thread; an exception from
// `prepare` becomes the operation's result.
void start_operation(const Session& session, Yields yields, Number flags, const OperationCallbacks* callbacks,
                     Operation* operation, const std::function<Work()>& prepare);

// Throws in strict mode, and otherwise warns, if this thread has left a synchronous operation of `session` open.
void require_closed_operations(const Session& session);

// Cancels all operations of `session`, and waits for their final callbacks.
void end_operations_of(const Session& session);

extern const OperationFT kOperationTable;

}  // namespace clus::wmi::mi
