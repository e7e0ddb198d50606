"""Nodes and computers that go down and return: the results, reasons, warnings, log lines and times."""
import ctypes
import unittest

import clusapi.properties
from clusapi import constants, errors
from interface_lab import INVALID, Requests

UNAVAILABLE, STATE = errors.RPC_S_SERVER_UNAVAILABLE, errors.ERROR_INVALID_STATE
ALREADY_RUNNING = 1056  # ERROR_SERVICE_ALREADY_RUNNING


class Commands(Requests):
    def setUp(self):
        self.begin()

    def test_each_command_leaves_its_reason_and_its_line_in_the_log(self):
        n3, computer = {"node": "N3"}, {"name": "N3"}
        for operation, arguments, nodes, line in [
                ("node down", n3, "Up Up Off", "node N3 of C1 is lost"),
                ("node up", n3, "Up Up Up", "N3 of C1 is back"),
                ("node down", {**n3, "graceful": True}, "Up Up Stopped", "node N3 of C1 is stopped"),
                ("node up", {**n3, "force": True}, "Up Up Up", "node N3 of C1 is forced up"),
                ("cluster split", {"nodes": ["N2"]}, "Up SplitOff Up", "C1 is split"),
                ("cluster heal", {}, "Up Up Up", "split of C1 is healed"),
                ("quorum cut", {}, "Up Off Off", "quorum of C1 is cut"),
                ("quorum restore", {}, "Up Up Up", "quorum of C1 is restored"),
                ("computer off", computer, "Up Up Off", "computer N3 is off"),
                ("computer on", computer, "Up Up Up", "computer N3 is on"),
                ("computer reboot", computer, "Up Up Up", "computer N3 was rebooted"),
                ("computer off", {"name": ["N2", "N3"]}, "Up Off Off", "computer N2 is off"),
                ("node up", {"node": "N2", "clearQuarantine": True}, "Up Up Off", "node N2 of C1 is back"),
                ("computer reinstall", computer, "Up Up Cleared", "N3 lost the configuration of cluster C1")]:
            before = self.lab.log().count(line)
            self.ask(operation, **arguments)
            self.assertEqual((nodes, before + 1), (" ".join(self.nodes()), self.lab.log().count(line)), line)

    def test_a_command_that_cannot_act_says_why(self):
        self.ask("node down", node="N3")
        for code, phrase, operation, arguments in [
                (errors.ERROR_CLUSTER_NODE_ALREADY_DOWN, "", "node down", {"node": "N3"}),
                (errors.ERROR_CLUSTER_NODE_ALREADY_DOWN, "", "node down", {"node": "N3", "graceful": True}),
                (errors.ERROR_CLUSTER_NODE_ALREADY_UP, "", "node up", {"node": "N1"}),
                (errors.ERROR_CLUSTER_NODE_NOT_FOUND, '"N9"', "node up", {"node": "N9"}),
                (errors.ERROR_CLUSTER_NODE_NOT_FOUND, '"N9"', "cluster split", {"nodes": ["N1", "N9"]}),
                (INVALID, "Each side", "cluster split", {"nodes": []}),
                (INVALID, "Each side", "cluster split", {"nodes": ["N1", "N2", "N3"]}),
                (STATE, "not split", "cluster heal", {}), (STATE, "", "cluster discard", {}),
                (UNAVAILABLE, "N3 is switched off", "computer reboot", {"name": "N3"}),
                (UNAVAILABLE, "N3 is switched off", "computer clear", {"name": "N3"}),
                (UNAVAILABLE, "N3 is switched off", "node down", {"node": "N3", "administrator": True}),
                (INVALID, "needs the name", "computer off", {"name": []}),
                (INVALID, "one name", "computer off", {"name": ["N1"], "graceful": True}),
                (INVALID, "one name", "computer off", {"name": ["N1"], "administrator": True}),
                (INVALID, "one name", "computer reinstall", {"name": ["N1"], "dryRun": True}),
                (INVALID, "computer name", "computer reinstall", {"name": ["N1", "a b"]})]:
            self.refuses(code, phrase, operation, **arguments)
            self.assertEqual(["Up", "Up", "Off"], self.nodes())
        self.ask("cluster split", nodes=["N3"])
        self.refuses(STATE, "already split", "cluster split", nodes=["N2"])
        self.ask("quorum cut")
        self.refuses(errors.ERROR_CLUSTER_NODE_ALREADY_DOWN, "", "quorum cut")
        self.ask("cluster discard")
        self.assertEqual([], self.ask("cluster list"))

    def test_the_cluster_service_refuses_like_any_service(self):
        self.ask("computer set", name="Bare", feature="Missing")
        self.ask("computer set", name="Free")
        self.ask("computer off", name="N3")
        self.assertEqual(0, self.api.EvictClusterNode(self.api.OpenClusterNode(self.lab.handle, "N3")))
        self.refuses(UNAVAILABLE, "N3 is switched off", "computer service", name="N3", running=True)
        self.ask("computer on", name="N3")
        self.has(self.ask("computer show", name="N3"), membership="Stale", service="Stopped")
        for name, running, code in [
                ("Bare", True, errors.ERROR_SERVICE_DOES_NOT_EXIST), ("Free", True, errors.ERROR_SERVICE_DISABLED),
                ("Free", False, errors.ERROR_SERVICE_NOT_ACTIVE), ("N1", True, ALREADY_RUNNING),
                ("N3", True, errors.ERROR_SERVICE_SPECIFIC_ERROR)]:
            self.refuses(code, "service of " + name, "computer service", name=name, running=running)

    def test_the_status_says_how_a_computer_went_down(self):
        self.ask("computer set", name="Free")
        for name in "N3", "Free":
            for operation, arguments, shutdown in [("computer on", {}, None), ("computer off", {}, "PowerLoss"),
                                                   ("computer off", {"graceful": True}, "Graceful"),
                                                   ("computer reboot", {}, "Graceful")]:
                boot = self.status(name)["boot"]
                self.ask(operation, name=name, **arguments)
                self.ask("computer on", name=name)
                self.has(self.status(name, boot=boot), shutdown=shutdown, power="On")

    def test_a_missed_cleanup_fails_the_destruction(self):
        for node in "N2", "N3":
            self.ask("node down", node=node, graceful=True)
            self.ask("node down", node=node)
        self.assertEqual(errors.ERROR_BAD_NETPATH, self.api.DestroyCluster(self.lab.handle, None, None, False))

    def test_an_address_is_out_of_reach_while_its_interface_or_that_of_the_caller_has_failed(self):
        computers = {f"N{n}": {"adapters": {name: {"subnet": f"10.{i}.0.0/24", "address": f"10.{i}.0.{n}"}
                                            for i, name in enumerate("AB")}} for n in (1, 2, 3)}
        self.begin(["N1", "N2", "N3"], computers=computers)
        self.ask("fault add", interface="N2 - B")
        names = "N2", "10.0.0.2", "10.1.0.2", "10.0.0.3", "10.1.0.3"
        self.assertEqual([True, True, False, True, True], [self.status(each)["answers"] for each in names])
        self.refuses(UNAVAILABLE, "connects this computer to N2", "computer status", name="10.1.0.2", connect="Ping")
        with self.session() as session:
            self.send(session, "connect as", '{"computer": "N2"}')
            self.assertEqual([True, False], [self.status(each)["answers"] for each in names[3:]])

    def test_a_refused_connection_names_its_node_and_the_remedy(self):
        for operation, arguments, code, cause in [
                ("node down", {"node": "N3"}, UNAVAILABLE, "N3 of cluster C1 is down.*node up N3"),
                ("node down", {"node": "N3", "graceful": True}, errors.EPT_S_NOT_REGISTERED,
                 "N3 of cluster C1 is down"),
                ("cluster split", {"nodes": ["N3"]}, UNAVAILABLE, "N3 of cluster C1 is cut off.*cluster heal")]:
            self.ask(operation, **arguments)
            with self.session() as session:
                self.send(session, "connect as", '{"computer": "N1"}')
                self.assertFalse(self.api.OpenCluster("N3"))
                error = self.api.error()
            self.assertEqual(code, error.winerror)
            self.assertRegex(error.cause, cause)
            self.attempt("node up", {"node": "N3"})


class Times(Requests):
    def test_the_service_takes_time_to_start_except_in_instant_mode(self):
        for instant, takes_time in (False, True), (True, False):
            self.begin(instant=instant)
            self.ask("computer service", name="N3", running=False)
            self.assertEqual("Stopped", self.nodes()[2])
            began_ms = self.ask("clock show")["time"]
            self.ask("computer service", name="N3", running=True)
            state, status = self.nodes()[2], self.status("N3", "services", "system")
            if status["system"]["time"] < began_ms + 2000:  # a stalled test has missed the start
                self.assertEqual(("Joining", True, "StartPending") if takes_time else ("Up", False, "Running"),
                                 (state, status["starting"], status["services"][0]["state"]))
            self.ask("clock advance", ms=2000)
            self.assertEqual("Up", self.nodes()[2])

    def test_a_computer_that_is_switched_on_during_its_reboot_stays_on(self):
        self.begin(instant=False)
        self.ask("fault add", function="Boot", delay=600_000)
        self.ask("computer reboot", name="N3")
        self.ask("clock advance", ms=30_000)
        self.refuses(UNAVAILABLE, "N3 is restarting", "computer status", name="N3", connect="Ping")
        self.ask("computer on", name="N3")
        for running in False, True:
            self.ask("computer service", name="N3", running=running)
            self.has(self.status("N3"), power="On", answers=True)

    def test_a_drain_ends_with_the_timeout_of_the_shutdown(self):
        self.begin(instant=False)
        self.ask("clock advance", ms=30_000)
        group, resource = self.add_resource("R", ServiceName="Spooler")
        clusapi.properties.write(self.api, resource, {"PendingTimeout": 3_600_000})
        clusapi.properties.write(self.api, self.lab.handle, {"ShutdownTimeoutInMinutes": 10})
        self.api.OnlineClusterGroup(group, None)
        self.ask("clock advance", ms=30_000)
        owner = self.stored("groups")["G"]["owner"]
        self.ask("resource hold", resource="R", at="stop")
        self.ask("computer off", name=owner, graceful=True)
        self.ask("clock advance", ms=9 * 60_000)
        self.has(self.status(owner), shuttingDown=True, power="On")
        self.ask("computer off", name=owner, graceful=True)
        self.ask("clock advance", ms=61_000)
        self.has(self.status(owner), shuttingDown=False, power="Off")

    def test_a_port_hears_of_the_end_of_an_isolation_before_the_end_of_a_reboot(self):
        def events():
            buffer, found = ctypes.create_string_buffer(4096), 0
            while api.GetClusterNotifyV2(port, None, None, buffer, clusapi.DWORD(4096), *[None] * 8, 0) == 0:
                found += "StatusInformation".encode("utf-16-le") in buffer.raw
            return found

        self.begin()
        api = self.api
        clusapi.properties.write(api, self.lab.handle, {"ResiliencyDefaultPeriod": 240})
        group, _ = self.add_resource("R", kind="Virtual Machine")
        api.OnlineClusterGroup(group, api.OpenClusterNode(self.lab.handle, "N3"))
        self.ask("fault add", function="Boot", delay=600_000)
        self.ask("cluster split", nodes=["N3"])
        self.ask("computer reboot", name="N3")
        api.MoveClusterGroup(group, api.OpenClusterNode(self.lab.handle, "N1"))
        wanted = clusapi.NOTIFY_FILTER_AND_TYPE(constants.CLUSTER_OBJECT_TYPE_NODE,
                                                constants.CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2)
        port = api.CreateClusterNotifyPortV2(clusapi.HCHANGE(-1), self.lab.handle, ctypes.byref(wanted), 1, 0)
        self.ask("clock advance", ms=180_000)
        self.assertEqual(("Isolated", 0), (self.nodes()[2], events()))
        self.ask("clock advance", ms=60_000)
        self.assertEqual(1, events())


if __name__ == "__main__":
    unittest.main()
