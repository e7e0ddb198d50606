"""What a cluster file can say, commands can do, too."""
import shlex
import unittest

from cluster_files import Case

COMMANDS = r"""
cluster create C1 --node N1,N2
node version N2 10.0.17763
network create Net 10.0.0.0/24 --node N1
interface address "N1 - Ethernet 2" 10.0.0.5 --adapter Team
network create Gone fd00::/64
network delete "Cluster Network 1"
network rename Gone Six
type create Own --dll own32.dll --display-name "My type"
type create Gone
type delete Gone
group create A --type fileserver
group create B
resource create Name --group "Cluster Group" --type "Distributed Network Name"
resource core Name
resource create D --group A --type "Physical Disk"
resource set D --private DiskIdType=0 DiskSignature=6
resource drive D e:
resource create V --group B --type "Physical Disk"
resource set V --private DiskIdType=0 DiskSignature=7
volume add V --folder Data
groupset define S --group A --set StartupDelay=0
groupset define Gone
groupset delete Gone
group needs B A --needs-set S
rule define R --type SameNode --group A --group B
rule define Gone --type None
rule delete Gone
registry set 'Agent\Gone' X=1
registry set Agent Text=0042 Gone=1
registry set Agent --json Port=80
registry delete Agent Gone
registry delete 'Agent\Gone'
"""
FILE = {
    "name": "C1",
    "networks": {"Net": {"subnet": "10.0.0.0/24", "nodes": ["N1"]}, "Six": {"subnet": "fd00::/64"}},
    "nodes": {"N1": {"interfaces": {"Net": {"address": "10.0.0.5", "adapter": "Team"},
                                    "Six": {"adapter": "Ethernet 3"}}},
              "N2": {"version": "10.0.17763", "interfaces": {"Six": {"adapter": "Ethernet 3"}}}},
    "types": {"Own": {"dll": "own32.dll", "displayName": "My type"}},
    "groups": {"Cluster Group": {"offline": True,
                                 "resources": {"Name": {"type": "Distributed Network Name", "core": True}}},
               "A": {"type": "FileServer", "offline": True,
                     "resources": {"D": {"type": "Physical Disk", "drive": "E", "private": {"DiskSignature": 6}}}},
               "B": {"offline": True, "needs": ["A"], "needsSets": ["S"]}},
    "sharedVolumes": {"V": {"folder": "Data", "private": {"DiskSignature": 7}}},
    "groupSets": {"S": {"groups": ["A"], "properties": {"StartupDelay": 0}}},
    "affinityRules": {"R": {"type": "SameNode", "groups": ["A", "B"]}},
    "registry": {"Agent": {"Port": 80, "Text": "0042"}},
}
REFUSED = [("node version N1 2018", "is not a version"), ("node version N3 1.2.3", 'no node "N3"'),
           ("network create Other 10.0.0.0/24", "has this subnet"),
           ("network create Net 10.1.0.0/24", "another network"),
           ("groupset define T --group A", "ALREADY_EXISTS"), ("groupset define S --needs-set S", "circular"),
           ("volume add V", "already"), ("rule delete Q", "no affinity rule"), ("cluster destroy N2", "node, role"),
           ("cluster destroy N2 --force", "node, role"), ("cluster destroy 10.0.0.5", "node, role"),
           ('interface address "N1 - Team" 10.1.0.1', "is not a host"),
           ("type delete 'Physical Disk'", "its resources first"),
           ("volume add Name", "must be a Physical Disk"), ("resource core D", "core group"),
           ("groupset delete S", "depends on this set"),
           ("group needs A B", "circular dependencies"), ("registry delete Groups", "ACCESS_DENIED"),
           ("resource delete Name", "5026")]


class Commands(Case):
    def test_commands_make_what_a_file_says_and_refuse_without_a_change(self):
        for line in COMMANDS.strip().splitlines():
            self.ctl(*shlex.split(line))
        self.assertEqual(self.ctl.exported(), FILE)
        for line, message in REFUSED:
            with self.subTest(line):
                self.assertIn(message, self.ctl.run(*shlex.split(line)).stderr)
        self.assertEqual(self.ctl.exported(), FILE)

    def test_network_stays_while_it_is_used_or_the_last(self):
        self.ctl("cluster", "create", "C1", "--node", "N1", "--ip", "10.0.0.10/24")
        self.assertIn("is on this network", self.ctl.run("network", "delete", "Cluster Network 1").stderr)
        self.ctl("cluster", "create", "C2", "--node", "M1")
        self.assertIn("needs a network", self.ctl.run("--cluster=C2", "network", "delete", "Cluster Network 1").stderr)

    def test_cluster_without_quorum_is_not_destroyed_by_the_name_of_a_node(self):
        self.ctl("cluster", "create", "C1", "--node", "N1,N2,N3")
        self.ctl("quorum", "cut")
        for node in "N1", "N2", "N3":
            self.assertEqual(self.ctl.run("cluster", "destroy", node, "--force").returncode, 1)
        self.ctl("cluster", "destroy", "c1", "--force")
        self.assertEqual(self.ctl.shown("cluster", "list"), [])


if __name__ == "__main__":
    unittest.main()
