"""The properties, states and lists that a cluster derives, and the advisories about properties without an effect."""
import ctypes
import struct
import unittest

import clusapi
from clusapi import ClusterError, constants, errors, properties
from interface_lab import Requests
from roles_lab import HOUR, MINUTE, NETWORK, RolesLab, unix_ms

NONE = 0xFFFFFFFF
SET, VALIDATE = constants.CLCTL_SET_COMMON_PROPERTIES, constants.CLCTL_VALIDATE_COMMON_PROPERTIES


class WithoutEffect(RolesLab):
    def test_only_a_new_value_that_would_make_a_difference_is_advised_of(self):
        self.group("G")
        self.group_set("Set")
        for name, key, effective, harmless in (
                ("C1", "PreferredSite", ["East"], []), ("C1", "AutoAssignNodeSite", [0], []),
                ("C1", "AutoBalancerMode", [1], [0]), ("C1", "AutoBalancerLevel", [3], []),
                ("C1", "MinimumPreemptorPriority", [0, 2], []), ("C1", "MinimumNeverPreemptPriority", [1], [0]),
                ("C1", "PlacementOptions", [1], []), ("C1", "ClusterGroupWaitDelay", [1], [0]),
                ("C1", "IgnorePersistentStateOnStartup", [1], []), ("C1", "DrainOnShutdown", [0], []),
                ("C1", "GroupDependencyTimeout", [0, 1], []), ("C1", "WitnessRestartInterval", [5], []),
                ("G", "PreferredSite", [["East"]], []), ("G", "PlacementOptions", [1], []),
                ("G", "DefaultOwner", [2], [NONE]), ("G", "ColdStartSetting", [1], []),
                ("G", "GroupStartDelay", [1], []), ("Set", "ReserveSpareNode", [1], []),
                ("G", "Priority", [], [1000]), ("C1", "Description", [], ["a"])):
            default = self.get(name, key)
            for value in [default] + effective + harmless + ([] if key == "DefaultOwner" else [default]):
                with self.subTest(key=key, value=value):
                    if name != "Set":
                        self.answers(self.send(name, VALIDATE, {key: value}), 0)
                        self.assertEqual([], self.advisories())
                    for count in int(value in effective), 0:
                        self.answers(self.send(name, SET, {key: value}), 0)
                        self.assertEqual([True] * count, [f"{key} has no effect" in each for each in self.advisories()])


class Values(RolesLab):
    def ask(self, name, code, data=b"", kind=None):
        try:
            return properties.control(self.api, self.at[name], code, data, kind)
        except ClusterError as error:
            return error.winerror

    def test_each_node_and_interface_has_its_own_identity(self):
        for number in 1, 2, 3:
            node, interface = f"N{number}", f"N{number} - Ethernet"
            self.open("NetInterface", interface)
            self.assertEqual(f"00000000-0000-0000-0000-{number:012x}", self.get(node, "NodeInstanceID"))
            values = properties.read(self.api, self.at[interface])
            self.assertEqual([node, NETWORK, "Ethernet", 0, [values["Address"]], []],
                             [values[key] for key in ("Node", "Network", "Adapter", "DhcpEnabled", "IPv4Addresses",
                                                      "IPv6Addresses")])
            self.assertRegex(values["AdapterId"], "^[0-9A-F-]{36}$")

    def test_a_network_has_the_properties_of_its_own_ip_version(self):
        self.networks(Six=("fd00:1::/64", "N1 N2 N3"))
        keys = "Address", "AddressMask", "IPv4Addresses", "IPv4PrefixLengths", "IPv6Addresses", "IPv6PrefixLengths"
        self.assertEqual(["10.0.0.0", "255.255.255.0", ["10.0.0.0"], ["24"], [], []],
                         [self.get(NETWORK, key) for key in keys])
        self.assertEqual(["", "", [], [], ["fd00:1::"], ["64"]], [self.get("Six", key) for key in keys])

    def test_a_name_is_registered_only_while_it_is_online(self):
        self.open("Resource", "Cluster Name")
        for function, status in ("Offline", NONE), ("Online", 0):
            self.do(function + "ClusterResource", "Cluster Name")
            self.assertEqual([status] * 3, [self.get("Cluster Name", "Status" + each, private=True)
                                            for each in ("DNS", "Kerberos", "NetBIOS")])

    def test_only_the_groups_of_virtual_machines_on_an_isolated_node_are_unmonitored(self):
        self.set("C1", ResiliencyDefaultPeriod=6000)
        for group, node in ("Near", "N1"), ("Far", "N3"):
            self.group(group, on=node)
            self.resource("Vm " + group, group, "Virtual Machine")
            self.do("OnlineClusterGroup", group, None)
        self.group("G", "A", on="N3")
        self.lab.node_down("N3")
        expected = {"N3": constants.NodeStatusIsolated, "Far": constants.CLUSGRP_STATUS_UNMONITORED,
                    "Vm Far": constants.CLUSRES_STATUS_UNMONITORED, "N2": 0, "Near": 0, "Vm Near": 0, "G": 0, "A": 0}
        self.assertEqual(expected, {each: self.get(each, "StatusInformation") for each in expected})
        self.do("OnlineClusterGroup", "Far", None)
        self.assertEqual((0, "Online"), (self.get("Far", "StatusInformation"), self.state("Vm Far")))
        self.assertNotEqual("N3", self.owner("Far"))

    def test_the_last_network_for_nodes_keeps_that_role(self):
        self.networks(Lan=("10.0.1.0/24", "N1 N2 N3"))
        last, needed = errors.ERROR_CLUSTER_LAST_INTERNAL_NETWORK, errors.ERROR_CLUSTER_NETWORK_HAS_DEPENDENTS
        for name, role, code in ((NETWORK, 1, needed), ("Lan", 0, 0), (NETWORK, 2, last), ("Lan", 2, 0),
                                 (NETWORK, 2, last), ("Lan", 1, 0), (NETWORK, 2, 0), ("Lan", 0, last), ("Lan", 3, 0)):
            self.assertEqual(code, self.send(name, SET, {"Role": role})[0], (name, role))

    def test_an_empty_value_restores_the_default(self):
        for name, key, value in (NETWORK, "Metric", 900), ("Cluster Group", "FailoverPeriod", 1):
            before = properties.read(self.api, self.at[name])
            self.set(name, **{key: value})
            self.answers(self.send(name, SET, {key: b""}), 0)
            self.assertEqual(before, properties.read(self.api, self.at[name]))

    def test_recent_events_count_from_the_creation_until_they_are_reset(self):
        self.advance(3 * HOUR)
        created_ms = unix_ms(self.get("C1", "RecentEventsResetTime"))
        self.assertEqual(3, round((self.request("clock show")["time"] - created_ms) / HOUR))
        self.set("C1", RecentEventsResetTime=5)
        self.assertEqual(5, self.get("C1", "RecentEventsResetTime"))

    def test_a_type_and_a_resource_keep_what_they_were_created_with(self):
        self.do("CreateClusterResourceType", "C1", "Own", "Shown", r"%WINDIR%\%SystemRoot%.dll", 1000, 2000)
        values = properties.read(self.api, self.lab.handle, resource_type="own")
        self.assertEqual(["Shown", r"%WINDIR%\%SystemRoot%.dll", 1000, 2000],
                         [values[key] for key in ("Name", "DllName", "LooksAlivePollInterval", "IsAlivePollInterval")])
        self.assertIn("C:\\Windows\\C:\\Windows.dll".encode("utf-16-le"),
                      self.ask("C1", constants.CLCTL_GET_RO_COMMON_PROPERTIES, kind="Own"))
        for flag in 0, constants.CLUSTER_RESOURCE_SEPARATE_MONITOR:
            self.keep("R", self.api.CreateClusterResourceEx(self.at["Cluster Group"], f"R{flag}", "OWN", flag, "why"))
            self.assertEqual([flag, "Own", 0], [self.get("R", key) for key in ("SeparateMonitor", "Type",
                                                                               "PersistentState")])

    def test_an_address_is_core_only_in_the_core_group(self):
        def is_core(name):
            return self.ask(name, constants.CLCTL_GET_FLAGS) == struct.pack("<I", constants.CLUS_FLAG_CORE)
        for name in "Cluster Name", "Cluster IP Address":
            self.open("Resource", name)
        self.open("Group", "Available Storage")
        self.group("G")
        self.assertEqual(["Cluster Group", "Cluster Name", "Cluster IP Address", "Available Storage"],
                         [each for each in self.at if each != "C1" and is_core(each)])
        self.answers(self.call("ChangeClusterResourceGroup", "Cluster IP Address", "G"), errors.ERROR_CORE_RESOURCE)
        self.do("SetClusterResourceDependencyExpression", "Cluster Name", None)
        self.do("ChangeClusterResourceGroup", "Cluster IP Address", "G")
        self.assertFalse(is_core("Cluster IP Address"))

    def test_a_fault_domain_has_the_nodes_that_are_up_or_paused(self):
        self.group("G", "A")
        self.do("PauseClusterNode", "N2")
        self.lab.node_down("N3")
        code = constants.CLUSCTL_RESOURCE_GET_NODES_IN_FD
        for data, size, answer in ((b"\1\0\0\0", 8, 0b110), (bytes(4), 8, 2 ** 64 - 1), (None, 8, 2 ** 64 - 1),
                                   (b"\1\0\0\0", 9, None)):
            output = ctypes.create_string_buffer(size)
            result = self.api.ClusterResourceControl(self.at["A"], None, code, data, len(data or b""), output, size,
                                                     None)
            self.assertEqual((0, answer) if answer else (errors.ERROR_MORE_DATA, 0),
                             (result, int.from_bytes(output, "little")))

    def test_the_length_of_each_text_of_the_system_counts_its_terminator(self):
        data = self.ask("C1", 0x07002101)  # CLUSCTL_CLUSTER_GET_OS_AND_OS_VERSION_INFO
        name, version, _ = data[8:].decode("utf-16-le").split("\0")
        self.assertEqual((len(name) + 1, len(version) + 1), struct.unpack_from("<II", data))
        self.says(name + version, "Windows Server 2022", "10.0.20348")

    def test_a_witness_share_needs_a_server_and_a_name(self):
        bad = errors.ERROR_BAD_PATHNAME
        for path, answer in ((r"\\s\w", b""), (r"\\s\w\x", b""), (r"\\\w", bad), ("\\\\s\\", bad), (r"\\s\\w", bad),
                             (r"\\s", bad), (r"a\s\w", bad), *((r"\\s\w" + each, bad) for each in '*?"<>|')):
            self.assertEqual(answer, self.ask("C1", constants.CLUSCTL_RESOURCE_TYPE_WITNESS_VALIDATE_PATH,
                                              properties.encode({"SharePath": path}), "File Share Witness"), path)

    def test_cloud_credentials_need_all_three_values_and_only_the_endpoint_may_be_empty(self):
        complete = {"PrimaryToken": "t", "AccountName": "a", "EndpointInfo": "e"}
        for key in complete:
            without = {name: value for name, value in complete.items() if name != key}
            self.assertEqual([errors.ERROR_INVALID_PARAMETER, b"" if key == "EndpointInfo" else 87],
                             [self.ask("C1", constants.CLUSCTL_CLOUD_WITNESS_RESOURCE_TYPE_VALIDATE_CREDENTIALS,
                                       properties.encode(values), "Cloud Witness")
                              for values in (without, {**without, key: ""})], key)


class Lists(RolesLab):
    def listed(self, family, name, kinds):
        handle = getattr(self.api, f"Cluster{family}OpenEnum")(self.at[name], kinds)
        items, kind, text = [], clusapi.DWORD(), clusapi.TextBuffer()
        while not getattr(self.api, f"Cluster{family}Enum")(handle, len(items), kind, text, clusapi.DWORD(len(text))):
            items.append(text.value)
        getattr(self.api, f"Cluster{family}CloseEnum")(handle)
        return items

    def test_each_list_has_only_what_belongs_to_its_object_and_its_kind(self):
        self.networks(West=("10.0.2.0/24", "N2"))
        self.group("H", "Z", "Y", on="N2", online=False)
        self.resource("X", "H", needs="[Z] or [Y]")
        self.group("G", on="N2")
        self.prefer("H", "N3", "N1")
        self.prefer("G", "N1")
        self.do("RemoveClusterResourceNode", "Y", "N1")
        for family, name, kind, items in (
                ("Node", "N2", "GROUPS", "G H"), ("Node", "N3", "GROUPS", ""),
                ("Node", "N1", "PREFERRED_GROUPS", "G H"),
                ("Node", "N2", "PREFERRED_GROUPS", ""), ("Node", "N3", "PREFERRED_GROUPS", "H"),
                ("Node", "N3", "NETINTERFACES", "N3 - Ethernet"), ("Group", "H", "CONTAINS", "Z Y X"),
                ("Group", "H", "NODES", "N3 N1"), ("Group", "Cluster Group", "NODES", ""),
                ("Resource", "X", "DEPENDS", "Z Y"), ("Resource", "X", "PROVIDES", ""),
                ("Resource", "Y", "DEPENDS", ""), ("Resource", "Y", "PROVIDES", "X"),
                ("Resource", "Y", "NODES", "N2 N3"), ("Resource", "X", "NODES", "N1 N2 N3")):
            kinds = getattr(constants, f"CLUSTER_{family.upper()}_ENUM_{kind}")
            self.assertEqual(items, " ".join(self.listed(family, name, kinds)), (name, kind))
        self.assertEqual(["N2"], [each[:2] for each in self.listed("Network", "West", 1)])

    def test_the_internal_networks_come_by_their_metrics(self):
        self.networks(**{name: (f"10.0.{number}.0/24", "N1 N2 N3") for number, name in enumerate("WXYZ", 1)})
        for name, values in ("W", {"Role": 0}), ("Y", {"Role": 1}), ("Z", {"Metric": 5}):
            self.set(name, **values)
        self.assertEqual(["Z", "Y", NETWORK, "X"], self.listed("", "C1", 0x80000000))


class NewClusters(Requests):
    def private(self, resource, *keys):
        values = properties.read(self.api, self.api.OpenClusterResource(self.lab.handle, resource), private=True)
        return [values[key] for key in keys]

    def test_each_core_address_has_the_properties_of_its_kind(self):
        self.begin(["N1"], addresses=["fd00:1::5/64", "10.1.0.0/20", "10.2.0.9/24"])
        keys = "SubnetMask", "EnableDhcp", "DhcpSubnetMask", "DhcpAddress", "Address", "Network"
        leased = self.private("Cluster IP Address", *keys)
        self.assertRegex(leased[4], r"^10\.1\.15\.25\d$")
        self.assertEqual(["255.255.240.0", 1, "255.255.240.0", leased[4], leased[4], "Cluster Network 2"], leased)
        self.assertEqual(["255.255.255.0", 0, "255.0.0.0", "0.0.0.0", "10.2.0.9", "Cluster Network 3"],
                         self.private("Cluster IP Address 10.2.0.9", *keys))
        self.assertEqual(["fd00:1::5", 64, NETWORK],
                         self.private("Cluster IP Address fd00:1::5", "Address", "PrefixLength", "Network"))

    def test_an_interface_is_unavailable_until_its_node_has_joined(self):
        self.begin()
        late = {"call": "create", "phase": 302, "at": "return", "delay": HOUR, "node": "M3"}
        self.assertEqual(0, self.attempt("fault add", late, "C2")[0])
        self.lab.ctl("cluster", "create", "C2", "--node", "M1", "--node", "M2", "--node", "M3")
        cluster = self.api.OpenCluster("C2")
        node = self.api.OpenClusterNode(cluster, "M3")
        interface = self.api.OpenClusterNetInterface(cluster, "M3 - Ethernet")
        for states in ("Down", "Unavailable"), ("Joining", "Unavailable"), ("Up", "Up"):
            self.assertEqual((getattr(constants, "ClusterNode" + states[0]),
                              getattr(constants, "ClusterNetInterface" + states[1])),
                             (self.api.GetClusterNodeState(node), self.api.GetClusterNetInterfaceState(interface)))
            self.ask("clock advance", ms=40 * MINUTE)


if __name__ == "__main__":
    unittest.main()
