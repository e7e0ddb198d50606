#pragma once
// What a group does next. Pure: everything it needs is in the group and in what it is told of the world.
//
// A group runs on the owner of its place (place.hpp), its resources in the order of what they need (running.hpp). Events
// change what is wanted (commands.hpp) and where the group is (place.hpp); settings are looked up whenever they matter.
// After each of them advance() does what follows: it moves the group for the reasons in moves.hpp and failback.hpp, and
// gives orders to its resources (order.hpp). Their reports are events, too: advance() takes them from the mailbox.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// Takes the group as far as it gets at this moment. Afterwards `due_ms` says when to look at it again by itself.
void advance(Group& group, const World& world);

}  // namespace clus::failover
