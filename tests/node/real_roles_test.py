"""A role that `clusctl role create` has made, on two of three nodes, while its service breaks and is repaired."""
import shlex

from machines import main, soon
from real_cluster import SECOND_ADDRESS, RealCluster
from web import CURL

OWNERS = ("n1", "n2")


class Roles(RealCluster):
    PORT = ""

    def setUp(self):
        super().setUp()
        self.ctl(shlex.join(["role", "create", "Shop", "--ip", SECOND_ADDRESS, "--check", "http://localhost/",
                             "--application", "/etc/shop"]))
        self.groups.append("Shop")
        self.ctl("resource owners 'Shop Service' --set " + ",".join(OWNERS))
        for machine in OWNERS:
            self.repair(machine)
            self.await_copy(machine, "Shop Service")
            self.on(machine, "clusnode allow --role Shop --user root --yes")
        self.ctl("role online Shop n1 --wait")
        self.await_page("n1")

    def repair(self, machine):
        self.file(machine, "/var/www/html/index.html").write_text(machine)
        self.file(machine, "/etc/shop.conf").write_text("daemon off; events {} http { server { root /var/www/html; }}")
        self.file(machine, "/etc/shop").write_text("#!/bin/sh\nexec /usr/sbin/nginx -c /etc/shop.conf\n")
        self.file(machine, "/etc/shop").chmod(0o755)

    def spoil(self, machine):
        self.file(machine, "/etc/shop.conf").write_text("typo")
        self.signal(machine, self.running(machine, "nginx"), "KILL")

    def await_page(self, machine):
        soon(lambda: self.on("n4", f"{CURL} --max-time 1 http://{SECOND_ADDRESS}", None) == machine)

    def test_returns_to_a_repaired_node_again_and_again(self):
        for broken, other in (OWNERS, OWNERS[::-1]) * 2:
            self.spoil(broken)
            self.await_page(other)
            self.repair(broken)

    def test_that_is_broken_everywhere_starts_where_it_is_repaired(self):
        self.spoil("n2")
        self.spoil("n1")
        soon(lambda: "tries again shortly" in self.ctl("health", None))
        self.repair("n2")
        self.await_page("n2")

    def test_leaves_a_node_where_its_check_fails(self):
        self.file("n1", "/var/www/html/index.html").unlink()
        self.await_page("n2")


main()
