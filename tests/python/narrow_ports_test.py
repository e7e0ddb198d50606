"""A port that asks for one kind of event gets exactly those events that a port for all kinds gets of that kind."""
import ctypes
import unittest

import clusapi
from clusapi import constants, errors
from roles_lab import NETWORK, RolesLab

TYPES = {"CLUSTER": "CLUSTER", "GROUP": "GROUP", "RESOURCE": "RESOURCE", "RESOURCE_TYPE": "RESOURCE_TYPE",
         "NETWORK_INTERFACE": "NETINTERFACE", "NETWORK": "NETWORK", "NODE": "NODE", "QUORUM": "QUORUM",
         "SHARED_VOLUME": "SHARED_VOLUME", "GROUPSET": "GROUPSET"}
FILTERS = {getattr(constants, "CLUSTER_OBJECT_TYPE_" + kind): getattr(constants, f"CLUSTER_CHANGE_{word}_ALL_V2")
           for kind, word in TYPES.items()}
NEW = clusapi.HCHANGE(-1)


def bits(mask):
    return [1 << each for each in range(32) if mask >> each & 1]


class NarrowPorts(RolesLab):
    def act(self):
        self.group("G", "A", on="N2")
        self.resource("B", "G", needs="[A]")
        self.resource("Disk", "G", "Physical Disk", DiskSignature=7)
        self.do("RemoveClusterResourceNode", "B", "N1")
        self.assertEqual(0, self.api.SetClusterGroupNodeList(self.at["G"], 1, self.at["N2"]))
        self.keep("Set", self.api.CreateClusterGroupSet(self.lab.handle, "Set"))
        self.do("ClusterAddGroupToGroupSet", "Set", "G")
        for name in "C1", "N1", "G", NETWORK:
            self.set(name, Description="new")
            self.set(name, private=True, Own=1)
        self.group("H", on="N2")
        self.do("ChangeClusterResourceGroup", "Disk", "H")
        self.do("OnlineClusterResource", "Disk")
        self.do("SetClusterQuorumResource", "Disk", None, constants.CLUS_HYBRID_QUORUM)
        self.do("PauseClusterNodeEx", "N2", True, 0, None)
        self.do("ResumeClusterNodeEx", "N2", constants.FailbackGroupsImmediately, 0)
        self.fault(interface="N3 - Ethernet")
        self.clear()
        self.do("EvictClusterNode", "N3")
        self.keep("N4", self.api.AddClusterNode(self.lab.handle, "N4", None, None))
        self.do("DestroyClusterGroup", "G")
        self.lab.cut_quorum()
        self.request("quorum restore")

    def drain(self, read):
        events = []
        while (event := read())[0] == 0:
            events.append(event[1:])
        self.assertEqual(errors.WAIT_TIMEOUT, event[0])
        return events

    def test_version_1(self):
        def events(port):
            kind, name, key = clusapi.DWORD(), clusapi.TextBuffer(), ctypes.c_size_t()
            return self.drain(lambda: (self.api.GetClusterNotify(port, key, kind, name, clusapi.DWORD(len(name)), 0),
                                       kind.value, name.value))
        wanted = 0x7FFF_FFFF & ~constants.CLUSTER_CHANGE_REGISTRY_SUBTREE
        ports = {each: self.api.CreateClusterNotifyPort(NEW, self.lab.handle, each, 0)
                 for each in [*bits(wanted), wanted]}
        self.act()
        seen = {each: events(port) for each, port in ports.items()}
        self.assertGreater(len({event[0] for event in seen[wanted]}), 18)
        for bit in bits(wanted):
            self.assertEqual([event for event in seen[wanted] if event[0] == bit], seen[bit], hex(bit))

    def test_version_2(self):
        def port_for(*filters):
            given = (clusapi.NOTIFY_FILTER_AND_TYPE * len(filters))(*filters)
            return self.api.CreateClusterNotifyPortV2(NEW, self.lab.handle, given, len(filters), 0)

        def read(port):
            size = clusapi.DWORD(len(data))
            outputs = [each for text in texts for each in (text, clusapi.DWORD(len(text)))]
            code = self.api.GetClusterNotifyV2(port, None, ctypes.byref(kind), data, size, *outputs, 0)
            return code, (kind.dwObjectType, kind.FilterFlags), data.raw[:size.value], *(each.value for each in texts)
        kind, data = clusapi.NOTIFY_FILTER_AND_TYPE(), ctypes.create_string_buffer(8192)
        texts = [clusapi.TextBuffer() for _ in range(4)]
        ports = {(each, bit): port_for((each, bit)) for each, flags in FILTERS.items() for bit in bits(flags)}
        wide = port_for(*FILTERS.items())
        self.act()
        seen = {each: self.drain(lambda port=port: read(port)) for each, port in ports.items()}
        everything = self.drain(lambda: read(wide))
        self.assertGreater(len({event[0] for event in everything}), 35)
        for each in ports:
            self.assertEqual([event for event in everything if event[0] == each], seen[each], each)


if __name__ == "__main__":
    unittest.main()
