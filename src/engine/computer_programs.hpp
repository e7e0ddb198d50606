#pragma once
// The programs that run on simulated computers, so that cutting the power can wait until they are dead.
//
// A supervisor, such as `clusctl exec`, attaches to a computer before it starts its program. It watches for a shutdown,
// kills the program, and only then drops its hold. The row "programs/<id>" names the computer and its boot, and counts
// while somebody holds <id> in store::Owners. So a supervisor that is killed keeps nobody waiting. Any thread may call.
#include <memory>
#include <string>

#include "engine/engine.hpp"

namespace clus::engine {

// The hold must not outlive the engine. It is null on a site, where nobody waits. `has_grace`: the program may finish
// its work after a graceful shutdown, so only a power loss waits for it.
Result<std::unique_ptr<store::Owners::Hold>> attach_program(Engine& engine, const std::string& computer,
                                                            bool has_grace);

// Waits until no program of a past boot is left. A caller that is such a program is killed meanwhile. Timeout: a
// supervisor has not reacted for 30 seconds.
Status await_killed_programs(Engine& engine);

}  // namespace clus::engine
