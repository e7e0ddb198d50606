"""Creating a cluster on simulated computers: contradictions, crashes of the caller, and what clusctl shows."""
import itertools
import os
import pty
import subprocess
import unittest
from pathlib import Path

import clusapi
from clusapi import constants, errors
from computers_test import ADDRESS, EAST, SERVER, THREE, Lab

FILES = {"adapters": {"Lan": {**EAST, "address": "10.1.0.9"}}}


class Contradictions(Lab):
    def begin_with_computers(self):
        self.begin()
        self.describe(*THREE, **SERVER)
        self.describe("FILES", **FILES)

    def test_create_refuses_them(self):
        for request, code, phases in [
            ({"nodes": ["N1.corp.example", "N2", "N3.crop.example"]}, errors.ERROR_BAD_NETPATH, [100, 200]),
            ({"name": "files"}, errors.ERROR_CLUSTER_OBJECT_ALREADY_USED, [107]),
            ({"addresses": {"10.1.0.9": 24}}, errors.ERROR_CLUSTER_IPADDR_IN_USE, [204]),
        ]:
            with self.subTest(request):
                self.begin_with_computers()
                self.assertEqual(code, self.create(**request))
                self.assertEqual(phases, [phase for phase, _, _ in self.fatal])
                self.assertEqual([], self.lab.request("cluster list"))

    def test_full_names_the_address_of_a_computer_that_is_off_and_undescribed_nodes_pass(self):
        self.begin_with_computers()
        self.lab.computer("FILES").off()
        self.assertEqual(0, self.create(["n1.CORP.example", "N2"], {"10.1.0.9": 24}))
        self.assertEqual(0, self.create(["N3", "M1", "M2"], name="C2"))

    def test_an_added_node_is_checked_too(self):
        self.begin_with_computers()
        self.create(["N1", "N2"])
        self.lab.ctl("clock", "advance", "30s")
        self.assertEqual(errors.ERROR_BAD_NETPATH, self.add("N3.crop.example"))
        self.assertIn("There is no computer N3.crop.example", self.explanations[0])
        self.assertEqual(0, self.add("N3.corp.example"))

    def test_a_role_cannot_start_with_the_name_or_address_of_a_computer(self):
        self.begin_with_computers()
        self.create()
        for role, address, name, why in [("A", "10.1.0.9", "a", "FILES has the address"),
                                         ("B", "10.1.0.60", "n2", "N2 belongs to a computer")]:
            with self.assertRaisesRegex(clusapi.ClusterError, why):
                self.lab.ctl("role", "create", role, "--ip", address, "--name", name)
                self.lab.ctl("role", "online", role, "--wait")


class Crashes(Lab):
    def crashes(self, addresses):
        """Lets a caller die in each report in turn. Yields its reports, and whether a cluster is left."""
        for last in itertools.count(1):
            journal = self.lab.folder / "reports"
            reports = []

            @clusapi.PCLUSTER_SETUP_PROGRESS_CALLBACK
            def progress(argument, phase, kind, severity, percent, name, status):
                reports.append(f"{phase}:{kind}:{severity}")
                if len(reports) == last:
                    journal.write_text(" ".join(reports))
                    os._exit(1)
                return True

            if (child := os.fork()) == 0:
                self.api.CreateCluster(clusapi.CREATE_CLUSTER_CONFIG.of("C1", ["N1", "N2"], addresses), progress, None)
                os._exit(0)
            if os.waitpid(child, 0)[1] == 0:
                self.assertGreater(last, 40)
                return
            is_left = bool(self.lab.request("cluster list"))
            if is_left:
                self.assertEqual({"N1": "Up", "N2": "Up"}, self.nodes())
                self.assertEqual("Online", self.lab.state("resource", "Cluster Name"))
                self.lab.ctl("cluster", "destroy", "C1")
            self.assertEqual(constants.ClusterStateNotConfigured, self.cluster_state("N2"))
            yield journal.read_text().split(), is_left

    def test_the_cluster_stays_from_the_end_of_phase_201(self):
        for reports, is_left in self.crashes(ADDRESS):
            self.assertEqual("201:3:1" in reports, is_left, reports[-1])

    def test_a_cluster_that_the_computers_rule_out_never_stays(self):
        self.describe("N1", **SERVER)
        for reports, is_left in self.crashes({"10.9.0.9": 24}):
            self.assertFalse(is_left, reports[-1])

    def test_no_cluster_stays_once_a_fatal_error_is_reported(self):
        self.lab.ctl("--cluster", "C1", "fault", "add", "--call", "create", "--phase", "CreateGroups")
        for reports, is_left in self.crashes(ADDRESS):
            self.assertEqual("201:3:1" in reports and "203:4:2" not in reports, is_left, reports[-1])


class Clusctl(Lab):
    def create_with_clusctl(self, on_terminal, name="C1"):
        """Returns the standard output and the standard error."""
        reader, writer = pty.openpty() if on_terminal else os.pipe()
        program = Path(os.environ["CLUS_PREFIX"], "bin/clusctl")
        command = [program, "cluster", "create", name, "--node", "N1,N2,N3", "--ip", "10.1.0.50/24"]
        with subprocess.Popen(command, stdout=writer, stderr=subprocess.PIPE, text=True) as process:
            os.close(writer)
            output = b""
            with open(reader, "rb", buffering=0) as stream:
                try:
                    while part := stream.read(4096):
                        output += part
                except OSError:  # the end of a terminal
                    pass
            warnings = process.stderr.read()
        self.assertEqual(0, process.returncode, warnings)
        self.lab.ctl("cluster", "destroy", "C1")
        return output.decode(), warnings

    def test_only_a_terminal_gets_the_phases(self):
        self.assertEqual(("", ""), self.create_with_clusctl(on_terminal=False))
        output, warnings = self.create_with_clusctl(on_terminal=True)
        self.assertRegex(output,
                         r"(?s)StartingClusSvc +N3\r\n.*100%  ClusterGroupOnline.*\rCluster C1 was created\.\r\n$")
        self.assertEqual("", warnings)

    def test_a_distinguished_name_is_printed_as_its_label(self):
        name = "CN=C1,DC=corp,DC=example"
        self.assertIn("Cluster C1 was created.", self.create_with_clusctl(True, name)[0])
        self.lab.ctl("--cluster", "C1", "fault", "add", "--call", "create", "--phase", "105", "--node", "N3")
        self.assertIn("Cluster C1 was created, but", self.create_with_clusctl(False, name)[1])

    def test_the_last_line_says_what_an_incomplete_cluster_lacks(self):
        for fault in ["--phase", "StartingClusSvc", "--node", "N3"], ["--phase", "CreateNetworkName", "--at", "create"]:
            self.lab.ctl("--cluster", "C1", "fault", "add", "--call", "create", *fault)
        for on_terminal in False, True:
            output, warnings = self.create_with_clusctl(on_terminal)
            self.assertNotIn("was created", output)
            self.assertIn('incomplete: node N3 is Down, resource "Cluster Name" is missing.', warnings.splitlines()[-1])

    def test_the_step_create_is_refused_where_nothing_is_created(self):
        for target in ["--call", "create", "--phase", "FormingCluster"], ["--resource", "App"]:
            with self.assertRaisesRegex(ValueError, "only for the phases"):
                self.lab.ctl("--cluster", "C1", "fault", "add", *target, "--at", "create")


if __name__ == "__main__":
    unittest.main()
