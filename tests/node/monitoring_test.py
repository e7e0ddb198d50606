"""What an operator sees of a real cluster: clusctl health, clusnode status, health checks, and Prometheus."""
import json
import shutil
import subprocess
import unittest
import urllib.parse

from agent import Agent
from machines import PROJECT, MachinesTest, main, soon
from real_cluster import ADDRESS, CORE, RealCluster
from web import CURL

ALERTS = PROJECT / "clusnode/node/metrics/alerts.yml"


class Monitoring(RealCluster):
    def health(self, machine, code, *texts):
        """Waits for the exit status, and for the texts."""
        def is_so():
            process = self.begin(machine, "clusctl health")
            printed = self.finish(process, None)
            return process.returncode == code and all(text in printed for text in texts)
        soon(is_so)

    def test_health_is_critical_while_the_client_is_not_served(self):
        self.health("n2", 0, "3 of 3 nodes up, 1 of 1 roles online")
        self.assertEqual(self.site()["findings"], [])
        self.ctl("resource set Web RestartAction=0")
        self.addCleanup(self.ctl, "resource online Web --wait")
        self.addCleanup(self.ctl, "resource set Web RestartAction=2")
        self.ctl("resource fail Web")
        found = json.loads(self.on("n2", "clusctl health --json", 2))["findings"]
        soon(lambda: "Failed to connect" in self.on("n4", f"{CURL} http://{ADDRESS}", None))
        self.assertEqual([(each["kind"], each["object"]) for each in found], [("role", CORE)])
        self.assertIn(f'C1 CRITICAL: Role "{CORE}" is down.', self.on("n2", "clusnode status"))
        self.assertEqual(self.site("n2")["findings"][0]["kind"], "role")

    def test_health_is_critical_while_a_role_waits_for_a_lock(self):
        Agent(self, "Mount", "n2")
        self.ctl("role online Mount n2 --wait")
        self.harm("n2", "kill")
        self.health("n1", 2, 'Role "Mount" is down.', "clusnode confirm-off n2")
        self.on("n1", "clusnode confirm-off n2")
        self.health("n1", 1, "roles_online=2;;;0;2")

    def test_health_warns_of_one_lost_machine_and_is_critical_without_a_majority(self):
        self.serve_on("n1")
        self.harm("n3", "kill")
        self.health("n1", 1, "Node n3 is down.", "Voter n3 is down.", "stops if any further voter fails")
        self.harm("n2", "kill")
        self.health("n1", 2, "no majority")
        self.harm("n1", "KILL", "daemon")
        self.health("n1", 3, "CLUSTER UNKNOWN")

    def test_health_gives_up_at_its_timeout(self):
        self.harm("n3", "STOP", "daemon")
        self.assertIn("UNKNOWN - Timed out after 200 ms.", self.on("n3", "clusctl health --timeout 200", 3))

    def test_a_hung_nginx_fails_its_health_check_and_is_restarted(self):
        self.serve_on("n1")
        self.ctl("resource offline Web --wait")
        self.addCleanup(self.ctl, "resource online Web --wait")
        self.addCleanup(self.ctl, self.setting("Web", HealthCheckUrl=""))
        self.addCleanup(self.ctl, "resource set Web RestartAction=2")
        self.ctl(self.setting("Web", HealthCheckUrl=f"http://{ADDRESS}/"))
        self.assertIn("Root has not allowed", self.failure_of("Web"))
        self.allow("Web")
        self.ctl("resource set Web RestartAction=2")
        self.ctl("resource online Web --wait")
        hung = self.running("n1", "nginx:")
        self.signal("n1", hung, "STOP")
        soon(lambda: "health check http://" in self.shown("resource", "Web")["lastFailure"]["text"])
        self.health("n1", 0)
        self.assertRegex(self.on("n4", f"{CURL} http://{ADDRESS}"), r"^n\d")

    def test_metrics_are_off_until_root_asks_for_them(self):
        fetch = f"{CURL} http://n1:9182/metrics"
        self.assertIn("are off", self.on("n1", "clusnode metrics"))
        self.on("n4", fetch, 7)
        for wrong in ("9182", "n1:9182", "10.33.43.1", "[::]", "0.0.0.0:0"):
            self.assertIn("not a numeric address with a port", self.on("n1", f"clusnode metrics --listen {wrong}", 1))
        self.addCleanup(self.on, "n1", "clusnode metrics --off")
        for port in (3343, 3344, 3345):
            self.assertIn("belong to the site", self.on("n1", f"clusnode metrics --listen 0.0.0.0:{port}", 1))
        self.assertIn("not changed", self.on("n1", "clusnode metrics --listen 10.33.43.2:9182", 1))
        self.assertIn("are off", self.on("n1", "clusnode metrics"))
        self.on("n1", "clusnode metrics --listen 10.33.43.1:9182")
        self.assertIn("not changed", self.on("n1", "clusnode metrics --listen 10.33.43.2:9182", 1))
        self.assertIn("10.33.43.1:9182", self.on("n1", "clusnode metrics"))
        self.assertIn("\nclusapi_site_available 1\n", self.on("n4", fetch))
        self.assertIn("Only GET /metrics", self.on("n4", f"{CURL} http://n1:9182/v1/status"))
        self.on("n1", "clusnode metrics --off")
        self.on("n4", fetch, 7)

    def start_prometheus(self):
        """Its alerts fire at once."""
        self.on("n4", f"promtool check rules {ALERTS}")
        rules = "".join(line for line in ALERTS.read_text().splitlines(True) if not line.strip().startswith("for:"))
        self.file("n4", "/etc/alerts.yml").write_text(rules)
        targets = [f"{machine}:9182" for machine in self.NODES]
        self.file("n4", "/etc/prometheus.yml").write_text(json.dumps({
            "global": {"scrape_interval": "3s", "evaluation_interval": "1s"}, "rule_files": ["/etc/alerts.yml"],
            "scrape_configs": [{"job_name": "clusapi", "static_configs": [{"targets": targets}]}]}))
        self.on("n4", "sh -c 'prometheus --config.file=/etc/prometheus.yml --storage.tsdb.path=/var/tmp/prometheus "
                      "--web.listen-address=127.0.0.1:9090 </dev/null >/var/log/prometheus.log 2>&1 &'")
        self.addCleanup(lambda: self.signal("n4", self.running("n4", "prometheus"), "KILL"))

    def values(self, query, label):
        printed = self.on("n4", f"{CURL} http://127.0.0.1:9090/api/v1/query?query={urllib.parse.quote(query)}", None)
        found = json.loads(printed)["data"]["result"] if printed.startswith("{") else []
        return {each["metric"].get(label): each["value"][1] for each in found}

    def await_alerts(self, *names):
        soon(lambda: set(self.values('ALERTS{alertstate="firing"}', "alertname")) == set(names))

    @unittest.skipUnless(shutil.which("prometheus") and shutil.which("promtool"), "it takes Prometheus")
    def test_prometheus_reads_the_metrics_and_its_alerts_follow_the_faults(self):
        self.serve_on("n1")
        odd = 'a"b\\ü'
        self.ctl(f"group create '{odd}'")
        self.addCleanup(self.ctl, f"group delete '{odd}'")
        for machine in self.NODES:
            self.on(machine, "clusnode metrics --listen 0.0.0.0:9182")
            self.addCleanup(self.on, machine, "clusnode metrics --off")
        self.addCleanup(self.await_rest)
        self.addCleanup(self.mend)
        subprocess.run(["promtool", "check", "metrics"], input=self.on("n4", f"{CURL} http://n1:9182/metrics"),
                       text=True, check=True)
        self.start_prometheus()
        soon(lambda: self.values("clusapi_health_status", "instance") == {f"{n}:9182": "0" for n in self.NODES})
        for label in ("node", "node_name"):
            self.assertEqual(self.values('windows_mscluster_resource_owner_node{resource="Web",name="Web"}', label),
                             {"n1": "1", "n2": "0", "n3": "0"})
        self.assertEqual(self.values("windows_mscluster_resourcegroup_state", "resource_group"),
                         {CORE: "0", "Available Storage": "1", odd: "1"})
        self.assertEqual(self.values('windows_mscluster_resource_state{type="Generic Application"}', "owner_group"),
                         {CORE: "2"})
        self.assertEqual(set(self.values("windows_mscluster_network_state", "network").values()), {"3"})
        self.await_alerts()

        self.ctl("resource set Web RestartAction=0")
        self.ctl("resource fail Web")
        self.await_alerts("ClusterRoleDown")
        self.ctl("resource set Web RestartAction=2")
        self.ctl("resource online Web --wait")
        self.harm("n3", "kill")
        self.await_alerts("ClusterDegraded", "ClusterMachineUnavailable")
        soon(lambda: self.values("windows_mscluster_node_state", "node") == {"n1": "0", "n2": "0", "n3": "1"})
        self.harm("n2", "kill")
        self.await_alerts("ClusterSiteWithoutMajority", "ClusterMachineUnavailable")
        self.harm("n1", "kill")
        self.await_alerts("ClusterSiteSilent", "ClusterMachineUnavailable")


@unittest.skipUnless(shutil.which("promtool"), "it takes Prometheus")
class LostQuorum(MachinesTest):
    def fires(self):
        """Returns whether the alert fires if the findings of n1 stay as they are."""
        lines = self.on("n1", f"{CURL} http://127.0.0.1:9182/metrics").splitlines()
        findings = [line.rsplit(" ", 1) for line in lines if line.startswith("clusapi_health_finding")]
        self.file("n1", "/etc/alerts_test.yml").write_text(json.dumps({"rule_files": [str(ALERTS)], "tests": [{
            "interval": "1m",
            "input_series": [{"series": series, "values": f"{value}+0x5"} for series, value in findings],
            "promql_expr_test": [{
                "expr": 'count by (cluster) (ALERTS{alertname="ClusterQuorumLost",alertstate="firing"})',
                "eval_time": "3m", "exp_samples": [{"labels": '{cluster="C1"}', "value": 1}]}]}]}))
        return "SUCCESS" in self.on("n1", "promtool test rules /etc/alerts_test.yml", None)

    def test_the_alert_fires_when_the_site_outlives_the_cluster(self):
        self.machines("up")
        self.on("n1", "create_cluster --name C1 --node n3")
        self.on("n1", "clusnode metrics --listen 127.0.0.1:9182")
        self.assertFalse(self.fires())
        self.machines("kill", "n3")
        soon(self.fires)


main()
