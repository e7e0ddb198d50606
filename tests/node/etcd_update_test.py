"""A site goes from the etcd in the PATH to the one that CLUS_ETCD names, as docs/operations/maintenance.md says."""
import concurrent.futures
import json
import shutil
import subprocess
import threading

from machines import BIN, ETCD, MachinesTest, main, require_etcd, skip, soon

OLD, NEW = shutil.which("etcd"), shutil.which(ETCD)
FOLDER = "/var/opt"  # of each machine, with the etcd that it has installed
VOTERS = ("n1", "n2", "n3")


def series(program):
    return subprocess.check_output([program, "--version"], text=True).split()[2].rsplit(".", 1)[0]


class EtcdUpdate(MachinesTest):
    def install(self, machine, program):
        self.on(machine, f"sh -ec 'mkdir -p {FOLDER}; cp --remove-destination {program} {FOLDER}/etcd'")

    def enrol(self, machine, verb, status=0):
        if machine != "n1":
            self.file(machine, "/etc/clusapi").mkdir(exist_ok=True)
            shutil.copy(self.file("n1", "/etc/clusapi/site.key"), self.file(machine, "/etc/clusapi"))
        return self.on(machine, f"env PATH={FOLDER}:{BIN}:/usr/bin:/usr/sbin ETCD_NAME=other clusnode {verb}", status)

    def restart_with(self, machine, program):
        self.install(machine, program)
        self.on(machine, "clusnode stop")
        self.on(machine, "clusnode start")

    def change_to(self, machine, program):
        self.restart_with(machine, program)
        self.await_health()
        self.assertIn(series(program), self.file(machine, "/var/lib/clusapi/etcd.version").read_text())

    def site_series(self):
        ask = "; ".join((
            "import http.client, socket", "link = http.client.HTTPConnection('localhost')",
            "link.sock = socket.socket(socket.AF_UNIX)", "link.sock.connect('/var/lib/clusapi/etcd:0')",
            "link.request('GET', '/version')", "print(link.getresponse().read().decode())"))
        return json.loads(self.on("n1", f'python3 -c "{ask}"'))["etcdcluster"].rsplit(".", 1)[0]

    def write(self, program, name, written, done):
        while not done.wait(0.05):
            key = f"{name}\\{len(written)}"
            self.assertEqual(self.expect(program.call("create", key), 0).number, 1)
            written.append(key)

    def test_a_site_is_updated_machine_by_machine_while_programs_write_and_cannot_go_back(self):
        self.machines("start", *VOTERS, "n4", "n5")
        for machine in (*VOTERS, "n4"):
            self.install(machine, OLD)
            self.enrol(machine, "init" if machine == "n1" else "join n1")
        self.on("n1", "create_cluster --name C1 --node N1")
        self.equip_outsider("n5")

        written, done = {"n4": [], "n5": []}, threading.Event()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            writers = [pool.submit(self.write, self.program(name, "C1"), name, keys, done)
                       for name, keys in written.items()]
            try:
                for machine, program in (("n3", NEW), ("n3", OLD), ("n1", NEW), ("n2", NEW), ("n3", NEW)):
                    self.change_to(machine, program)
                    before = {name: len(keys) for name, keys in written.items()}
                    soon(lambda: any(each.done() for each in writers)
                         or all(len(written[name]) > before[name] for name in before))
                soon(lambda: self.site_series() == series(NEW))
            finally:
                done.set()
            for writer in writers:
                writer.result()
        for machine in VOTERS:
            reader = self.program(machine, "C1")
            soon(lambda: all(reader.call("count", name).number == len(keys) for name, keys in written.items()))

        refusal = f"The site runs etcd {series(NEW)}, and cannot be downgraded"
        self.restart_with("n3", OLD)
        soon(lambda: refusal in self.on("n3", "cat /run/clusapi/member.trouble", None))
        self.install("n3", NEW)
        self.await_health()

        self.on("n3", "clusnode leave")
        self.install("n3", OLD)
        self.assertIn(refusal, self.enrol("n3", "join n1", 1))
        self.install("n3", NEW)
        self.assertIn("as a voter", self.enrol("n3", "join n1"))


require_etcd()
if not OLD or series(OLD) == series(NEW):
    skip("CLUS_ETCD names no newer etcd than the one in the PATH; scripts/newer-etcd fetches one")
main()
