"""Where and when groups start and move: providers, affinity, drains and failback (docs/reference/groups.md)."""
import unittest

from clusapi import constants, errors, properties
from roles_lab import MINUTE, RolesLab

UNFORCED = constants.CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR
GUID = "01234567-89ab-cdef-0123-456789abcdef"
PENDING = errors.ERROR_IO_PENDING


class StartOrder(RolesLab):
    has_delays = True

    def waiting(self, group, resource):
        """Starts the group's resource, which starts no other group."""
        self.answers(self.call("OnlineClusterResource", resource), PENDING)
        self.assertEqual("Offline", self.state(resource), group)

    def test_a_waiting_group_starts_with_each_change_that_frees_it(self):
        for number, change in enumerate((
                lambda: self.do("OnlineClusterGroup", idle, None), lambda: self.set(needed, StartupCount=1),
                lambda: self.do("ClusterRemoveGroupFromGroupSet", idle), lambda: self.do("DestroyClusterGroup", idle),
                lambda: self.do("ClusterRemoveGroupFromGroupSet", group),
                lambda: self.do("RemoveClusterGroupSetDependency", own, needed),
                lambda: self.do("SetClusterGroupSetDependencyExpression", own, None),
                lambda: self.do("ClusterAddGroupToGroupSet", needed, spare))):
            group, ready, idle, spare, own, needed = (f"{each}{number}" for each in "GRISOP")
            for each in group, ready, idle, spare:
                self.group(each, "Of " + each, online=each in (ready, spare))
            self.group_set(own, group)
            self.group_set(needed, ready, idle, StartupSetting=2, StartupCount=2)
            self.do("AddClusterGroupSetDependency", own, needed)
            self.waiting(group, "Of " + group)
            change()
            self.assertEqual("Online", self.state("Of " + group), number)

    def test_the_delay_of_a_set_counts_from_the_last_group_that_it_needs(self):
        for name in "PQRG":
            self.group(name, "Of " + name, online=False)
        self.group_set("Set", "R", "Q", "P", StartupCount=2, StartupDelay=6000)
        self.do("AddClusterGroupToGroupSetDependency", "G", "Set")
        self.waiting("G", "Of G")
        for name in "PQR":
            self.do("OnlineClusterGroup", name, None)
            self.advance(40 * MINUTE)
        self.advance(10 * MINUTE)
        self.assertEqual("Offline", self.state("Of G"))
        self.advance(10 * MINUTE)
        self.assertEqual("Online", self.state("Of G"))

    def test_a_new_delay_or_setting_applies_to_a_group_that_waits(self):
        self.group("P", "Of P")
        self.group_set("Set", "P")
        for number, values in enumerate(({"StartupDelay": 0}, {"StartupSetting": 2}, {"StartupSetting": 4})):
            self.set("Set", StartupDelay=6000, StartupSetting=1)
            self.group(f"G{number}", f"A{number}", online=False)
            self.do("AddClusterGroupToGroupSetDependency", f"G{number}", "Set")
            self.waiting(f"G{number}", f"A{number}")
            self.set("Set", **values)
            self.assertEqual("Online", self.state(f"A{number}"), values)

    def test_all_but_the_groups_of_global_sets_wait_for_a_global_set(self):
        for name in "Base", "Peer", "Plain", "Member":
            self.group(name, "Of " + name, online=False)
        self.group_set("Global", "Base", IsGlobal=1, StartupSetting=2)
        self.group_set("Second", "Peer", IsGlobal=1, StartupSetting=2)
        self.group_set("Local", "Member")
        self.answers(self.call("OnlineClusterGroup", "Peer", None), 0)
        for free in (lambda: self.do("OnlineClusterGroup", "Base", None), lambda: self.set("Global", IsGlobal=0)):
            for name in "Base", "Plain", "Member":
                self.do("OfflineClusterGroup", name)
            for name in "Plain", "Member":
                self.waiting(name, "Of " + name)
            free()
            self.assertEqual("Of Plain Of Member", self.online("Of Plain", "Of Member"))

    def test_a_provider_is_ready_once_its_offline_resource_starts_leaves_or_is_needed_by_another(self):
        self.group("Spare")
        for number, call in enumerate((("OnlineClusterResource",), ("DeleteClusterResource",),
                                       ("ChangeClusterResourceGroup", "Spare"), None)):
            group, provider, late = (f"{each}{number}" for each in "GPL")
            self.group(provider, "Of " + provider, "Beside " + provider)
            self.resource(late, provider)
            self.group(group, "Of " + group, online=False)
            self.do("AddClusterGroupDependency", group, provider)
            self.waiting(group, "Of " + group)
            if call:
                self.do(call[0], late, *call[1:])
            else:
                self.do("SetClusterResourceDependencyExpression", "Of " + provider, f"[Beside {provider}] or [{late}]")
            self.assertEqual("Online", self.state("Of " + group), call)

    def test_a_set_waits_for_a_set_of_another_cluster_also_while_that_does_not_exist(self):
        self.lab.ctl("cluster", "create", "C2", "--node", "M1")
        self.keep("C2", self.api.OpenCluster("C2"))
        self.keep("Far", self.api.CreateClusterGroup(self.at["C2"], "Far"))
        self.keep("Far set", self.api.CreateClusterGroupSet(self.at["C2"], "Remote"))
        self.resource("Of Far", "Far")
        self.do("ClusterAddGroupToGroupSet", "Far set", "Far")
        self.set("Far set", StartupSetting=2)
        self.group("G", "A", online=False)
        self.group_set("Own", "G")
        self.assertEqual(0, self.api.AddCrossClusterGroupSetDependency(self.at["Own"], "C2", "remote"))
        self.waiting("G", "A")
        self.answers(self.outcome("G"), PENDING, '"G" waits for a group set of another cluster')
        self.do("OnlineClusterGroup", "Far", None)
        self.advance(2000)
        self.assertEqual("Online", self.state("A"))
        self.do("OfflineClusterGroup", "G")
        self.do("ClusterRemoveGroupFromGroupSet", "Far")
        self.do("DeleteClusterGroupSet", "Far set")
        self.waiting("G", "A")
        self.assertEqual(0, self.api.RemoveCrossClusterGroupSetDependency(self.at["Own"], "c2", "REMOTE"))
        self.assertEqual("Online", self.state("A"))


class StartOfProviders(RolesLab):
    def test_a_start_also_starts_the_offline_providers_of_the_group_and_of_its_set(self):
        for name in "G", "Direct", "Deep", "InSet", "Behind", "Unrelated":
            self.group(name, "Of " + name, online=False)
        for name in "Broken", "Partial", "Running":
            self.group(name, "Of " + name, "Beside " + name)
        self.do("FailClusterResource", "Of Broken")
        self.do("OfflineClusterResource", "Of Partial")
        self.group_set("Own", "G")
        self.group_set("Needed", "InSet")
        self.do("AddClusterGroupSetDependency", "Own", "Needed")
        for group, needs in (("G", "[Direct] and [Broken] and [Partial] and [Running]"), ("Direct", "[Deep]"),
                             ("Running", "[Behind]")):
            self.do("SetGroupDependencyExpression", group, needs)
        self.answers(self.call("OnlineClusterGroup", "G", None), PENDING)
        self.assertEqual("Of Direct Of Deep Of InSet", self.online(*(each for each in self.at if each[:3] == "Of "
                                                                     and each != "Of Running")))


class Affinity(RolesLab):
    def change_rule(self, **values):
        data = properties.encode(values)
        self.do("ClusterAffinityRuleControl", "C1", "Rule", None, constants.CLUSCTL_AFFINITYRULE_SET_COMMON_PROPERTIES,
                data, len(data), None, 0, None)

    def allowed(self):
        """Returns the nodes to which G can move."""
        def arrives(node):
            self.do("MoveClusterGroupEx", "G", "N2" if node == "N3" else "N3",
                    constants.CLUSAPI_GROUP_MOVE_IGNORE_AFFINITY_RULE, None, 0)
            return self.call("MoveClusterGroup", "G", node)[0] == 0
        return " ".join(node for node in ("N1", "N2", "N3") if arrives(node))

    def test_each_rule_allows_its_own_nodes_and_only_those_that_keep_apart_can_be_soft(self):
        self.set("N1", FaultDomainId="rack")
        self.set("N2", FaultDomainId="RACK")
        self.group("Other", "O")
        self.group("G", "A")
        self.rule("Rule", "NONE", "G", "Other")
        every = "N1 N2 N3"
        for kind, hard, soft in (("NONE", every, every), ("SAME_NODE", "N1", "N1"),
                                 ("SAME_FAULT_DOMAIN", "N1 N2", "N1 N2"), ("DIFFERENT_NODE", "N2 N3", every),
                                 ("DIFFERENT_FAULT_DOMAIN", "N3", every)):
            for is_soft, nodes in enumerate((hard, soft)):
                self.change_rule(RuleType=getattr(constants, "CLUS_AFFINITY_RULE_" + kind), SoftAntiAffinity=is_soft)
                self.assertEqual(nodes, self.allowed(), (kind, is_soft))

    def test_a_group_that_a_rule_keeps_offline_starts_with_each_change_that_frees_it(self):
        for number, change in enumerate((
                lambda: self.do("OfflineClusterGroup", other), lambda: self.do("MoveClusterGroup", other, "N3"),
                lambda: self.do("DestroyClusterGroup", other), lambda: self.change_rule(SoftAntiAffinity=1),
                lambda: self.change_rule(RuleType=0), lambda: self.change_rule(Enabled=0),
                lambda: self.do("ClusterRemoveGroupFromAffinityRule", "C1", "Rule", other),
                lambda: self.do("ClusterRemoveGroupFromAffinityRule", "C1", "Rule", group),
                lambda: self.do("AddClusterResourceNode", resource, "N3"),
                lambda: self.do("ClusterRemoveAffinityRule", "C1", "Rule"))):
            group, other, resource = (f"{each}{number}" for each in "GOA")
            self.group(other, "Of " + other, on="N2")
            self.group(group, resource, on="N2", online=False)
            for node in "N1", "N3":
                self.do("RemoveClusterResourceNode", resource, node)
            self.rule("Rule", "DIFFERENT_NODE", group, other)
            self.answers(self.call("OnlineClusterGroup", group, None), errors.ERROR_NODE_CANT_HOST_RESOURCE)
            change()
            self.assertEqual("Online", self.state(resource), number)
            self.call("ClusterRemoveAffinityRule", "C1", "Rule")

    def test_an_enforced_class_refuses_only_a_plain_start_beside_a_running_rival(self):
        self.set("C1", ClusterEnforcedAntiAffinity=1)
        self.group("Rival", "R", on="N2")
        self.group("G", "A", on="N2", online=False)
        self.group("Empty", on="N2")
        for name in "Rival", "G", "Empty":
            self.set(name, AntiAffinityClassNames=["db"])
        self.answers(self.call("OnlineClusterGroup", "G", None), errors.ERROR_NODE_CANT_HOST_RESOURCE)
        self.answers(self.call("OnlineClusterGroup", "Empty", None), 0)
        for node, flags, is_beside in (("N3", 0, False),
                                       (None, constants.CLUSAPI_GROUP_ONLINE_BEST_POSSIBLE_NODE, False),
                                       (None, constants.CLUSAPI_GROUP_ONLINE_IGNORE_AFFINITY_RULE, True)):
            self.do("OfflineClusterGroup", "Rival")
            self.do("OfflineClusterGroup", "G")
            self.do("MoveClusterGroup", "G", "N2")
            self.do("OnlineClusterGroup", "Rival", None)
            self.answers(self.call("OnlineClusterGroupEx", "G", node, flags, None, 0), 0)
            self.assertEqual(is_beside, self.owner("G") == "N2")
        self.do("OfflineClusterGroup", "G")
        self.answers(self.call("OnlineClusterGroup", "G", None), 0)


class Selection(RolesLab):
    def test_the_groups_of_a_lost_node_spread_by_priority_and_then_by_name(self):
        for name, priority in ("d", 2000), ("C", 2000), ("b", 1000), ("z", 3000), ("A", 2000):
            self.group(name, "Of " + name, on="N3")
            self.set(name, Priority=priority)
        self.lab.node_down("N3")  # N1 has the two core groups, and wins a tie
        self.assertEqual(["N2", "N2", "N1", "N2", "N1"], [self.owner(each) for each in "zACdb"])

    def test_a_new_group_is_on_the_node_that_was_opened(self):
        self.do("PauseClusterNode", "N3")
        for node in "N2", "N3":
            self.keep("On " + node, self.api.CreateClusterGroup(self.api.OpenCluster(node), "On " + node))
            self.assertEqual(node, self.owner("On " + node))

    def test_a_lock_delays_failback_but_not_failover(self):
        self.group("G", "A", on="N2")
        self.prefer("G", "N2", "N3")
        self.set("G", AutoFailbackType=1)
        self.fault(resource="A", at="lock")
        self.lab.node_down("N2")
        self.lab.node_up("N2")
        self.advance(MINUTE)
        self.assertEqual("N3", self.owner("G"))
        self.clear()
        self.assertEqual("N2", self.owner("G"))

    def test_each_kind_of_resume_brings_back_its_own_groups(self):
        names = "Drained", "Moved", "Policy", "Locked", "Barred"
        for kind, back in (("DoNotFailbackGroups", []), ("FailbackGroupsImmediately", ["Drained", "Policy"]),
                           ("FailbackGroupsPerPolicy", ["Policy"])):
            for name in names:
                self.group(name, "Of " + name, on="N2")
                self.prefer(name, "N2")
            self.set("Policy", AutoFailbackType=1)
            self.do("PauseClusterNodeEx", "N2", True, 0, "N3")
            self.do("MoveClusterGroup", "Moved", "N1")
            self.set("Locked", LockedFromMoving=1)
            self.do("RemoveClusterResourceNode", "Of Barred", "N2")
            self.do("ResumeClusterNodeEx", "N2", getattr(constants, kind), 0)
            self.assertEqual(back, [each for each in names if self.owner(each) == "N2"], kind)
            for name in names:
                self.do("DestroyClusterGroup", name)
                del self.at[name]

    def test_only_a_resume_by_policy_takes_the_groups_of_other_paused_nodes(self):
        self.group("G", "A", on="N3")
        self.do("PauseClusterNode", "N3")
        for kind, owner in ("DoNotFailbackGroups", "N3"), ("FailbackGroupsImmediately", "N3"), \
                           ("FailbackGroupsPerPolicy", "N2"):
            self.do("PauseClusterNode", "N2")
            self.do("ResumeClusterNodeEx", "N2", getattr(constants, kind), 0)
            self.assertEqual((owner, "N1"), (self.owner("G"), self.owner("Cluster Group")), kind)

    def test_only_a_forced_drain_moves_what_cannot_go_to_its_target(self):
        names = "Free", "Locked", "Held", "Picky", "Bound"
        for name in names:
            self.group(name, "Of " + name, on="N2")
        self.set("Locked", LockedFromMoving=1)
        self.fault(resource="Of Held", at="lock")
        for name, node in ("Picky", "N3"), ("Bound", "N3"), ("Bound", "N1"):
            self.do("RemoveClusterResourceNode", "Of " + name, node)
        for flags, owners in (UNFORCED, "N3 N2 N2 N2 N2"), (0, "N3 N3 N3 N1 N3"):
            self.do("PauseClusterNodeEx", "N2", True, flags, "N3")
            self.assertEqual(owners.split(), [self.owner(each) for each in names])
        self.assertEqual("Of Held Of Picky", self.online("Of Held", "Of Picky", "Of Bound"))

    def test_a_failure_after_the_arrival_does_not_fail_a_drain(self):
        self.group("G", "A", on="N2")
        self.group("Part", "B", "Idle", on="N2")
        self.do("OfflineClusterResource", "Idle")
        self.do("PauseClusterNodeEx", "N2", True, 0, "N3")
        for name in "AB":
            self.do("FailClusterResource", name)
        self.answers(self.outcome("N2", "DRAINED"), 0)

    def test_an_evicted_node_leaves_no_past_to_the_node_that_gets_its_number(self):
        self.group("G", "A", on="N3")
        self.group("H", "B", on="N2")
        for name in "AB":
            self.do("FailClusterResource", name)
        for name in "GH":
            self.do("MoveClusterGroup", name, "N1")
        self.set("G", DefaultOwner=3)
        self.do("EvictClusterNode", "N3")
        self.says(self.explain("G", "LAST_MOVE"), "from the evicted node 3 to N1")
        self.keep("N4", self.api.AddClusterNode(self.lab.handle, "N4", None, None))
        self.assertEqual([None, None], [self.explain("G", topic) for topic in ("LAST_MOVE", "LAST_FAILURE")])
        self.assertNotEqual(3, self.get("G", "DefaultOwner"))
        for topic in "LAST_MOVE", "LAST_FAILURE":
            self.says(self.explain("H", topic), "N2")


class Migration(RolesLab):
    def setUp(self):
        super().setUp()
        self.group("G", on="N2")
        self.resource("Vm", "G", "Virtual Machine", VmID=GUID)
        self.do("OnlineClusterGroup", "G", None)

    def test_a_move_is_live_only_with_the_value_4_for_virtual_machines(self):
        self.fault(resource="Vm", at="migrate", error=1450)
        for values, is_live in (({"Virtual Machine": 4}, True), ({"Virtual Machine": 1}, False), ({"Other": 4}, False),
                                ({"Other": 1, "VIRTUAL MACHINE": 4}, True)):
            data, before = properties.encode(values), self.owner("G")
            code, _ = self.call("MoveClusterGroupEx", "G", None, 0, data, len(data))
            self.assertEqual((PENDING, True, 1450) if is_live else (0, False, 0),
                             (code, self.owner("G") == before, self.get("Vm", "MigrationFailureReason", True)), values)

    def test_an_unforced_drain_migrates_by_the_move_type_or_else_by_the_priority(self):
        self.fault(resource="Vm", at="migrate")
        for flags, kind, priority, stays in ((UNFORCED, 0xFFFFFFFF, 2000, True), (UNFORCED, 0xFFFFFFFF, 1999, False),
                                             (UNFORCED, 4, 1000, True), (UNFORCED, 1, 3000, False),
                                             (0, 4, 3000, False)):
            self.set("Vm", private=True, DefaultMoveType=kind)
            self.set("G", Priority=priority)
            self.do("PauseClusterNodeEx", "N2", True, flags, "N3")
            self.assertEqual(stays, self.owner("G") == "N2", (flags, kind, priority))
            self.do("ResumeClusterNode", "N2")
            self.do("MoveClusterGroup", "G", "N2")

    def test_a_resume_does_not_bring_back_a_machine_that_fails_to_migrate(self):
        self.do("PauseClusterNodeEx", "N2", True, 0, "N3")
        self.fault(resource="Vm", at="migrate")
        self.do("ResumeClusterNodeEx", "N2", constants.FailbackGroupsImmediately, 0)
        self.assertEqual(("N3", "Online"), (self.owner("G"), self.state("Vm")))


if __name__ == "__main__":
    unittest.main()
