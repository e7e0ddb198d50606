#pragma once
// MI_Operation: the client pulls its results, or a thread gives them to a callback.
//
// A table of the process owns each operation until the client closes it. A result is valid until the next one is taken.
// Without a callback, the work is done by the thread that starts the operation, and one thread at a time may pull. With
// one, the operation has a thread of its own. Any thread may cancel it.
#include "cim/subscription.hpp"
#include "wmi/mi/element.hpp"

namespace clus::wmi::mi {

enum class Yields { Instances, Classes, Indications };

// Either of the two. It has copies of the client's arguments.
struct Work {
  std::function<cim::Answer(const cim::IsCancelled&)> run{};
  std::shared_ptr<cim::Subscription> events{};
};

// Calls `prepare` at once. What that throws becomes the result of the operation.
void start_operation(const Session& session, Yields yields, Number flags, const OperationCallbacks* callbacks,
                     Operation* operation, const std::function<Work()>& prepare);

// Throws in strict mode, and otherwise warns, if this thread has left an operation of the session open.
void require_closed_operations(const Session& session);

// Cancels them, and waits for their last callbacks.
void end_operations_of(const Session& session);

extern const OperationFT kOperationTable;

}  // namespace clus::wmi::mi
