#pragma once
// Tracks the programs that run on simulated computers, so that a simulated power loss can wait until they are dead.
//
// A supervising process, such as `clusctl exec`, attaches to a computer before it starts its program. It watches for a
// shutdown, kills the program, and only then releases its hold. The row "programs/<id>" names the computer and its
// boot, and is valid only while a process holds <id> in store::Owners. So a supervising process that is killed blocks
// nobody. Thread-safe.
#include <memory>
#include <string>

#include "engine/engine.hpp"

namespace clus::engine {

// Registers a program as running on `computer`, for as long as the returned hold exists. The hold must not outlive the
// engine, and is null on a multi-machine site. With `has_grace`, the program may finish its work after a graceful
// shutdown, so only a power loss waits for it.
Result<std::unique_ptr<store::Owners::Hold>> attach_program(Engine& engine, const std::string& computer,
                                                            bool has_grace);

// Waits until the registered programs of computers that have shut down are dead. If the caller is one of those
// programs, it is killed while it waits. Fails with Timeout if a program is left after 30 seconds.
Status await_killed_programs(Engine& engine);

}  // namespace clus::engine
