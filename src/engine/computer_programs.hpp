#pragma once
// Tracks the programs that run on simulated computers, so that a simulated power loss can wait until they are dead.
//
// A parent process, such as `clusctl exec`, registers before it starts its program. On a shutdown, the parent kills the
// program, and only then releases its registration. The store row "programs/<id>" is valid only while a process holds
// <id> in store::Owners, so a killed parent blocks nobody. Thread-safe.
#include <memory>
#include <string>

#include "engine/engine.hpp"

namespace clus::engine {

// Registers a program as running on the simulated `computer`, until the returned object is destroyed. That object must
// not outlive the engine, and is null with the clusnode engine. With `has_grace`, a graceful shutdown does not wait for
// the program to die; only a power loss does.
Result<std::unique_ptr<store::Owners::Hold>> attach_program(Engine& engine, const std::string& computer,
                                                            bool has_grace);

// Waits until the registered programs of simulated computers that have shut down are dead, except those that
// `has_grace` exempts. The caller itself may be one of them. Fails with Timeout after 30 seconds.
Status await_killed_programs(Engine& engine);

}  // namespace clus::engine
