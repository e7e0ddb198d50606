"""A site of the last release is upgraded machine by machine while programs write, with its library and today's.
CLUS_RELEASE names the folder with the clusnode and the library of that release."""
import concurrent.futures
import os
import pathlib
import shutil
import threading

from machines import UNAVAILABLE, MachinesTest, main, skip, soon

RELEASE = pathlib.Path(os.environ.get("CLUS_RELEASE", "/nowhere"))
VOTERS = ("n1", "n2", "n3")
OLD_LIBRARY = f"LD_LIBRARY_PATH={RELEASE}"
NO_EVENT = 258


class Update(MachinesTest):
    def make_site_of_release(self):
        self.machines("start", *VOTERS, "n4")
        self.on("n1", f"{RELEASE}/clusnode init")
        for machine in VOTERS[1:]:
            self.give_key(machine)
            self.on(machine, f"{RELEASE}/clusnode join n1")
        printed = self.on("n1", f"{RELEASE}/clusnode certificate agent --output /tmp/agent.pem")
        self.file("n4", "/etc/clusapi").mkdir(exist_ok=True)
        shutil.move(self.file("n1", "/tmp/agent.pem"), self.file("n4", "/etc/clusapi"))
        self.file("n4", "/etc/clusapi/clusapi.json").write_text(printed.splitlines()[-1])
        self.assertIn(str(RELEASE), self.on("n1", f"env {OLD_LIBRARY} sh -c 'ldd $(command -v site_program)'"))
        self.on("n1", f"env {OLD_LIBRARY} create_cluster --name C1 --node n1 --node n2 --node n3 --ip 10.0.0.10/24")

    def write(self, program, name, written, done):
        """A program on a machine gets 1722 while its daemon is away."""
        number = 0
        while not done.wait(0.05):
            number += 1
            call = program.call("create", f"{name}\\{number}")
            self.assertIn(call.status, (0, UNAVAILABLE), call)
            if call.status == 0:
                written.append(call.key)

    def test_no_write_is_lost_and_open_handles_and_ports_go_on(self):
        self.make_site_of_release()
        programs = {machine: self.program(machine, "C1", "" if machine == "n3" else OLD_LIBRARY)
                    for machine in (*VOTERS, "n4")}
        watcher = self.program("n2", "C1", OLD_LIBRARY)
        self.assertIn(watcher.call("event", "-").status, (0, NO_EVENT))

        written, done = {machine: [] for machine in programs}, threading.Event()
        with concurrent.futures.ThreadPoolExecutor(len(programs)) as pool:
            writers = [pool.submit(self.write, programs[name], name, written[name], done) for name in programs]

            def await_writes():
                before = {name: len(keys) for name, keys in written.items()}
                soon(lambda: any(each.done() for each in writers)
                     or all(len(written[name]) > before[name] + 5 for name in before))
            try:
                await_writes()
                for machine in VOTERS:
                    self.on(machine, "clusnode stop")
                    self.on(machine, "clusnode start")
                    self.await_health(machine)
                    await_writes()
            finally:
                done.set()
            for writer in writers:
                writer.result()

        reader = self.program("n1", "C1")
        self.expect(reader.call("create", "End"), 0)  # its copy has everything then
        for key in sum(written.values(), []):
            self.assertEqual(self.expect(reader.call("version", key), 0).number, 1, key)
        self.await_nodes("n1", n1="Up", n2="Up", n3="Up")
        while watcher.call("event", "-").status == 0:
            pass
        self.on("n1", "clusctl group create Afterwards")
        soon(lambda: watcher.call("event", "-").status == 0)
        self.on("n1", "clusnode status")


if not (RELEASE / "clusnode").exists():
    skip("CLUS_RELEASE names no folder with a clusnode")
main()
