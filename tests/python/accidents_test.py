"""Reboots that fail, and nodes that lose their path to a disk."""
import ctypes
import json
import struct
import unittest

import clusapi
from clusapi import constants as c
from clusapi.testing import Cluster


class Reboots(unittest.TestCase):
    def seen_after(self, lab, **duration):
        lab.advance(**duration)
        shown = lab.computer("N2").show()
        return shown["power"], shown["service"], lab.state("node", "N2")

    def test_a_node_stays_away_until_it_is_started(self):
        for function, power in ("Boot", "Off"), ("StartService", "On"):
            with self.subTest(function), Cluster() as lab:
                fault = lab.fault(function=function, object="N2", times=1)
                for node in "N3", "N2":
                    lab.computer(node).reboot()
                self.assertEqual((power, "Stopped", "Down"), self.seen_after(lab, hours=1))
                self.assertEqual((1, "Up"), (fault.hits, lab.state("node", "N3")))
                self.assertIn("N2 does not return", lab.log())
                lab.node_up("N2")
                self.assertEqual("Up", lab.state("node", "N2"))

    def test_delays_lengthen_both_steps(self):
        with Cluster() as lab:
            faults = [lab.fault(function=each, delay=1_200_000) for each in ("Boot", "StartService")]
            lab.computer("N2").reboot()
            self.assertEqual(("Off", "Stopped", "Down"), self.seen_after(lab, minutes=10))
            self.assertEqual(("On", "Running", "Joining"), self.seen_after(lab, minutes=20))
            self.assertEqual(("On", "Running", "Up"), self.seen_after(lab, minutes=20))
            self.assertEqual([1, 1], [each.hits for each in faults])


class Paths(unittest.TestCase):
    def setUp(self):
        self.lab = Cluster([], instant=True)
        self.addCleanup(self.lab.close)
        file = self.lab.folder / "lab.json"
        file.write_text(json.dumps({"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}},
                                    "sharedVolumes": {"Data": {"node": "N1", "private": {"DiskSignature": 1}}}}))
        self.lab.ctl("apply", str(file))

    def test_a_volume_goes_to_a_node_with_a_path_or_fails(self):
        self.lab.fault(resource="Data", at="path", node=["N1", "N2"])
        self.lab.wait("resource", "Data", on="N3")
        self.lab.fault(type="Physical Disk", at="path", node="N3")
        self.lab.wait("resource", "Data", "Failed")
        self.assertIn("ERROR_CLUSTER_DISK_NOT_CONNECTED", self.lab.log())

    def test_a_computer_without_the_disk_has_no_path(self):
        self.lab.computer("N3").set(disks=[])
        self.assertEqual(["N3"], self.lab.request("volume paths")[0]["lostOn"])

    def test_only_a_disk_loses_it_and_without_other_options(self):
        self.assertRaisesRegex(ValueError, "Physical Disk", self.lab.fault, type="Generic Service", at="path")
        self.assertRaisesRegex(ValueError, "until its fault", self.lab.fault, resource="Data", at="path", times=1)

    def test_a_port_is_told_the_node_and_the_reason(self):
        api = self.lab.api
        cluster = api.OpenCluster("C1")
        self.addCleanup(api.CloseCluster, cluster)
        wanted = clusapi.NOTIFY_FILTER_AND_TYPE(c.CLUSTER_OBJECT_TYPE_SHARED_VOLUME,
                                                c.CLUSTER_CHANGE_SHARED_VOLUME_STATE_V2)
        port = api.CreateClusterNotifyPortV2(clusapi.HCHANGE(-1), cluster, ctypes.byref(wanted), 1, 0)
        self.addCleanup(api.CloseClusterNotifyPort, port)
        self.lab.fault(resource="Data", at="path", node="N2").clear()
        for expected in [(c.SharedVolumeStateActiveVolumeRedirected, c.VolumeRedirectedIOReasonNoDiskConnectivity),
                         (c.SharedVolumeStateActive, 0)]:
            buffer, size, key = (ctypes.c_ubyte * 4096)(), clusapi.DWORD(4096), ctypes.c_size_t()
            self.assertEqual(0, api.GetClusterNotifyV2(port, ctypes.byref(key), ctypes.byref(wanted), buffer,
                                                       ctypes.byref(size), *[None] * 8, 60_000))
            # The end of CLUSTER_SHARED_VOLUME_STATE_INFO_EX, and that of its property list.
            layout = struct.Struct("<520sI532xQ8x")
            node, *told = layout.unpack_from(buffer, size.value - layout.size)
            self.assertEqual(("N2", *expected), (node.decode("utf-16-le").rstrip("\0"), *told))


if __name__ == "__main__":
    unittest.main()
