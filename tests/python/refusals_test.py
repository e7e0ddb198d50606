"""Brings about each cause of tests/data/refusals.tsv. No test injects an error."""
import contextlib
import ctypes
import os
import pathlib
import re
import subprocess
import unittest

import clusapi
from clusapi import constants, errors, properties
from rules_lab import Refusals

ROOT = pathlib.Path(__file__).parents[2]
BIN = pathlib.Path(os.environ["CLUS_PREFIX"], "bin")
ROWS = [line.split("\t") for line in (ROOT / "tests/data/refusals.tsv").read_text().splitlines() if line[0].isdigit()]
CAUSES = {int(row[0]) for row in ROWS if row[2] == "cause"}
DISK = {"disks": [{"signature": 1}]}
CRASH, HANG = 0x1200008, 0x120000C  # control codes of diary_resource.c
STABLE = 0x300228D  # CLUSCTL_GROUP_CHECK_FOR_STABLE_ONLINE_OR_TERMINAL_FAILED
tested = set()


def cause(code, **options):
    """Turns a function that returns the result of a call into the test of a row."""
    tested.add(code)
    return lambda act: lambda self: self.check(lambda lab: act(self, lab), code, **options)


@contextlib.contextmanager
def resource_of_dll(lab, name="R"):
    with subprocess.Popen([BIN / "clusctl", "dll", "host", f"Diary={os.environ['CLUS_HELPERS']}/diary_resource.so"],
                          env={**os.environ, "DIARY": str(lab.folder / "diary")}, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL) as host:
        try:
            host.stdout.readline()
            lab.run(f"resource create {name} --group G --type Diary", f"resource set {name} DeadlockTimeout=30000")
            yield lab.api.OpenClusterResource(lab.handle, name)
        finally:
            host.terminate()


def control_dll(lab, code):
    with resource_of_dll(lab) as resource:
        return lab.api.ClusterResourceControl(resource, None, code, None, 0, None, 0, clusapi.DWORD())


class Quick(Refusals):
    def test_each_cause_has_a_test(self):
        pester = (ROOT / "powershell/tests/Refusals.Tests.ps1").read_text()
        self.assertEqual(CAUSES, tested | set(map(int, re.findall(r"Row = (\d+)", pester))))

    def test_each_cluster_error_is_returned_or_has_a_reason_why_not(self):
        page = (ROOT / "docs/reference/errors.md").read_text()
        returned = set(map(int, re.findall(r"^\| (5\d\d\d) ", page, re.MULTILINE))) | CAUSES
        absent = {int(row[0]) for row in ROWS if row[2] in ("obsolete", "internal", "outside", "no source")}
        self.assertEqual(set(), returned & absent)
        self.assertEqual({*range(5001, 5091), *range(5890, 6000)} - {5055}, returned | absent)
        self.assertEqual([], [name for code, name, *_ in ROWS if getattr(errors, name) != int(code)])

    @cause(5018)
    def test_asking_whether_a_failed_group_is_stable(self, lab):
        lab.configure("IP Address", "")
        lab.start()
        answer = properties.control(lab.api, lab.api.OpenClusterGroup(lab.handle, "G"), STABLE)
        return int.from_bytes(answer, "little")

    @cause(5037)
    def test_deleting_a_resource_that_wants_all_nodes(self, lab):
        with resource_of_dll(lab, "Everywhere") as resource:
            lab.run("node down N3", "resource create Other --group G --type Diary", "resource delete Other")
            refusal = lab.api.DeleteClusterResource(resource)
            self.assertEqual(lab.api.DestroyClusterGroup(lab.api.OpenClusterGroup(lab.handle, "G")), 0)
            return refusal

    @cause(5054)
    def test_an_address_on_a_cluster_only_network(self, lab):
        lab.run("network create Private 172.16.0.0/24", "network set Private Role=1")
        return lab.configure("IP Address", "Address=172.16.0.11 SubnetMask=255.255.255.0")

    @cause(5894)
    def test_an_address_on_no_network(self, lab):
        return lab.configure("IP Address", "Address=10.9.0.1 SubnetMask=255.255.255.0 'Network=Cluster Network 1'")

    @cause(5911)
    def test_an_ipv6_address_on_no_network(self, lab):
        return lab.configure("IPv6 Address", "Address=2001:db8::5 PrefixLength=64")

    @cause(5911)
    def test_an_ipv6_address_that_is_not_global(self, lab):
        lab.run("network create Six fec0::/64")
        return lab.configure("IPv6 Address", "Address=fec0::5 PrefixLength=64 Network=Six")

    @cause(5926)
    def test_an_ipv6_address_with_another_network(self, lab):
        lab.run("network create Six 2001:db8::/64")
        return lab.configure("IPv6 Address", "Address=2001:db8::5 PrefixLength=64 'Network=Cluster Network 1'")

    @cause(5930)
    def test_a_dll_that_crashes(self, lab):
        return control_dll(lab, CRASH)

    @cause(5934, nodes=[f"N{number}" for number in range(1, 64)])
    def test_the_65th_node(self, lab):
        self.assertTrue(lab.api.AddClusterNode(lab.handle, "N64", None, None))
        return lab.code_of(lab.api.AddClusterNode(lab.handle, "N65", None, None))

    @cause(5936)
    def test_a_leftover_computer_account(self, lab):
        lab.computer_account("C2")
        return lab.code("cluster create C2 --node M1 --ip 10.1.0.10/24")

    @cause(5937)
    def test_destroying_a_cluster_with_a_role(self, lab):
        result = lab.api.DestroyCluster(lab.handle, None, None, False)
        self.assertEqual(bool(result), bool(lab.api.OpenCluster("C1")))
        return result

    @cause(5939, nodes=["N1"])
    def test_evicting_the_last_node(self, lab):
        return lab.code("node evict N1")

    @cause(5951, config=DISK)
    def test_the_path_of_an_offline_shared_volume(self, lab):
        lab.api.AddResourceToClusterSharedVolumes(lab.api.OpenClusterResource(lab.handle, "Cluster Disk 1"))
        lab.run("resource offline 'Cluster Disk 1'")
        path = "C:\\ClusterStorage\\Volume1\\\0".encode("utf-16-le")
        ask = ctypes.CDLL(os.environ["CLUS_LIBRARIES"] + "/libresutils.so").ClusterGetVolumeNameForVolumeMountPoint
        return lab.code_of(ask(path, ctypes.create_string_buffer(200), 100))

    @cause(5954)
    def test_taking_the_last_vote(self, lab):
        lab.run("node set N1 NodeWeight=0", "node set N2 NodeWeight=0")
        return lab.code("node set N3 NodeWeight=0")

    @cause(5954, config=DISK)
    def test_a_weight_with_a_disk_only_quorum(self, lab):
        disk = lab.api.OpenClusterResource(lab.handle, "Cluster Disk 1")
        self.assertEqual(0, lab.api.SetClusterQuorumResource(disk, None, constants.CLUS_LEGACY_QUORUM))
        return lab.code("node set N3 NodeWeight=0")

    @cause(5959, instant=False, config={"timeouts": {"online_ms": 170000}})
    def test_moving_a_queued_group(self, lab):
        lab.configure("Generic Service", "ServiceName=web")
        lab.run("group online G")
        group = lab.api.OpenClusterGroup(lab.handle, "G")
        lab.api.MoveClusterGroupEx(group, None, constants.CLUSAPI_GROUP_MOVE_QUEUE_ENABLED, None, 0)
        return lab.api.MoveClusterGroup(group, None)

    @cause(5963, nodes=["N1"], computers={"N1": {"disks": ["1"]}})
    def test_a_disk_that_the_node_does_not_see(self, lab):
        lab.configure("Physical Disk", "DiskSignature=2 DiskIdType=0")
        return lab.start()

    @cause(5974, nodes=["Old"], computers={"Old": {"release": "2019"}})
    def test_an_upgrade_with_a_forced_quorum(self, lab):
        lab.run("computer set N1 N2 N3 --release 2022", "node add N1", "node add N2", "node add N3", "node evict Old")
        lab.run("node down N1", "node down N2")
        lab.code("node down N3")
        lab.request("node up", {"node": "N1", "force": True})
        return lab.api.ClusterUpgradeFunctionalLevel(lab.handle, True, None, None)

    @cause(5987, nodes=["N1", "N2", "N3", "N4", "N5"], config=DISK)
    def test_a_drain_while_a_virtual_disk_is_degraded(self, lab):
        def enable_storage_spaces(is_enabled):
            properties.control(lab.api, lab.handle, constants.CLUSCTL_CLUSTER_SET_CLUSTER_S2D_ENABLED,
                               int(is_enabled).to_bytes(4, "little"))

        def drain():
            code = lab.code("node pause N1 --drain")
            self.assertEqual(lab.code("node resume N1"), errors.ERROR_CLUSTER_NODE_NOT_PAUSED if code else 0)
            return code

        lab.run("resource create Pool --group G --type 'Storage Pool'", "group online G", "node down N5")
        enable_storage_spaces(True)
        self.assertEqual(drain(), 0, "the pool has no virtual disk")
        lab.run("volume add 'Cluster Disk 1'", "node pause N2")
        refusal = drain()
        self.assertEqual(lab.api.PauseClusterNodeEx(lab.api.OpenClusterNode(lab.handle, "N1"), True, 0, None), refusal)
        enable_storage_spaces(False)
        self.assertEqual(drain(), 0, "the disks of a shared pool are on no node")
        enable_storage_spaces(True)
        lab.run("node up N5")
        self.assertEqual(drain(), 0, "a paused node keeps its drives")
        return refusal


class Slow(Refusals):
    @cause(5910)
    def test_a_dll_that_hangs(self, lab):
        return control_dll(lab, HANG)


if __name__ == "__main__":
    unittest.main()
