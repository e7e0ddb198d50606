"""A cluster whose objects a test creates, changes and examines by name, without starting a process."""
import ctypes
import unittest
import warnings

import clusapi
from clusapi import ClusterError, constants, errors, properties
from clusapi.testing import Cluster
from interface_lab import required_by

NETWORK = "Cluster Network 1"
MINUTE = 60_000
HOUR = 60 * MINUTE


def unix_ms(filetime):
    return filetime // 10_000 - 11_644_473_600_000


class RolesLab(unittest.TestCase):
    """C1 with three nodes and the network 10.0.0.0/24. `self.at` has the handle of each object by its name."""
    has_delays = False  # RestartDelay and StartupDelay count, which instant mode ignores
    config = {}

    def setUp(self):
        self.enter(warnings.catch_warnings())
        warnings.simplefilter("ignore")  # of the handles and faults that end with the cluster
        self.lab = self.enter(Cluster(addresses="10.0.0.10/24", instant=not self.has_delays,
                                      config={"timeouts": {"online_ms": 0, "offline_ms": 0}, **self.config}))
        self.api, self.request = self.lab.api, self.lab.request
        self.at = {"C1": self.lab.handle}
        for kind, name in (("Node", "N1"), ("Node", "N2"), ("Node", "N3"), ("Group", "Cluster Group"),
                           ("Network", NETWORK)):
            self.open(kind, name)

    def enter(self, context):
        self.addCleanup(context.__exit__, None, None, None)
        return context.__enter__()

    def keep(self, name, handle):
        if not handle:
            raise self.api.error()
        self.at[name] = handle

    def open(self, kind, name):
        self.keep(name, getattr(self.api, "OpenCluster" + kind)(self.lab.handle, name))

    def call(self, function, *arguments):
        """Returns the code and the cause of a call. An argument that names an object stands for its handle."""
        code = getattr(self.api, function)(*(self.at.get(each, each) for each in arguments))
        return code, self.api.error(code).cause if code else ""

    def do(self, function, *arguments):
        code, cause = self.call(function, *arguments)
        self.assertIn(code, (0, errors.ERROR_IO_PENDING), (function, arguments, cause))

    def resource(self, name, group, kind="Generic Service", needs="", **private):
        self.keep(name, self.api.CreateClusterResource(self.at[group], name, kind, 0))
        if needs:
            self.do("SetClusterResourceDependencyExpression", name, needs)
        if values := private or required_by(kind):
            self.set(name, private=True, **values)

    def address(self, name, group, address, network=NETWORK):
        self.resource(name, group, "IP Address", Address=address, SubnetMask="255.255.255.0", Network=network)

    def group(self, name, *services, on="N1", online=True):
        """Creates a group of independent services, which do not restart unless the test changes RestartAction."""
        self.keep(name, self.api.CreateClusterGroup(self.lab.handle, name))
        self.do("MoveClusterGroup", name, on)
        for each in services:
            self.resource(each, name)
            self.set(each, RestartAction=0)
        if services and online:
            self.do("OnlineClusterGroup", name, None)

    def group_set(self, name, *groups, **values):
        self.keep(name, self.api.CreateClusterGroupSet(self.lab.handle, name))
        for each in groups:
            self.do("ClusterAddGroupToGroupSet", name, each)
        if values:
            self.set(name, **values)

    def rule(self, name, kind, *groups):
        self.do("ClusterCreateAffinityRule", "C1", name, getattr(constants, "CLUS_AFFINITY_RULE_" + kind))
        for each in groups:
            self.do("ClusterAddGroupToAffinityRule", "C1", name, each)

    def prefer(self, group, *nodes):
        handles = (clusapi.HNODE * len(nodes))(*(self.at[each] for each in nodes))
        self.assertEqual(0, self.api.SetClusterGroupNodeList(self.at[group], len(nodes), handles))

    def networks(self, **more):
        """Adds networks: each keyword is a name, with a subnet and the nodes that have an interface on it."""
        own = properties.control(self.api, self.at[NETWORK], constants.CLCTL_GET_ID).decode("utf-16-le")[:-1]
        listed = [{"name": name, "subnet": subnet, "interfaces": [{"node": each} for each in nodes.split()]}
                  for name, (subnet, nodes) in {NETWORK: ("10.0.0.0/24", "N1 N2 N3"), **more}.items()]
        listed[0]["id"] = own
        self.request("layout networks", {"networks": listed})
        for name in more:
            self.open("Network", name)

    def get(self, name, key, private=False):
        return properties.read(self.api, self.at[name], private)[key]

    def set(self, name, private=False, **values):
        return properties.write(self.api, self.at[name], values, private)

    def send(self, name, code, values):
        """Returns the code and the cause with which an object answers a property list."""
        try:
            properties.control(self.api, self.at[name], code, properties.encode(values))
        except ClusterError as error:
            return error.winerror, error.cause
        return 0, ""

    def fault(self, **keys):
        return self.request("fault add", keys)["number"]

    def clear(self):
        self.request("fault clear", {"all": True})

    def advance(self, ms):
        self.request("clock advance", {"ms": ms})

    def state(self, resource):
        state = self.api.GetClusterResourceState(self.at[resource], None, None, None, None)
        return constants.CLUSTER_RESOURCE_STATE(state).name[len("ClusterResource"):]

    def online(self, *resources):
        """Returns those of the resources that are online, separated by spaces."""
        return " ".join(each for each in resources if self.state(each) == "Online")

    def owner(self, group):
        name = clusapi.TextBuffer()
        self.api.GetClusterGroupState(self.at[group], name, clusapi.DWORD(len(name)))
        return name.value

    def advisories(self):
        return [each["text"] for each in self.request("warning list", {"clear": True})["advisories"]]

    def outcome(self, name, goal="ONLINE"):
        return self.call("ClusapiGetOutcome", name, getattr(constants, "CLUSAPI_GOAL_" + goal))

    def explain(self, name, topic="WAIT"):
        """Returns the text of ClusapiGetExplanation, or None if there is nothing to explain."""
        text = clusapi.TextBuffer(2000)
        code = self.api.ClusapiGetExplanation(self.at[name], getattr(constants, "CLUSAPI_EXPLAIN_" + topic), None, text,
                                              ctypes.byref(clusapi.DWORD(len(text))))
        self.assertIn(code, (0, errors.ERROR_NOT_FOUND))
        return None if code else text.value

    def says(self, text, *phrases, without=()):
        """Checks that the text has the phrases in this order, and none of `without`."""
        rest = text or ""
        for phrase in phrases:
            self.assertIn(phrase, rest, text)
            rest = rest[rest.index(phrase) + len(phrase):]
        for phrase in without:
            self.assertNotIn(phrase, text)

    def answers(self, answer, code, *phrases, without=()):
        self.assertEqual(code, answer[0], answer[1])
        self.says(answer[1], *phrases, without=without)
