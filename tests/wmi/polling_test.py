"""An agent under Wine can poll for ever, and no poll changes its last error.

CLUS_POLLS sets the number of polls of each kind. CLUSAPI_BUILD names the build folder.
The test has its own Wine prefix, so that no other program uses the server whose descriptors it counts.
"""
import contextlib
import os
import pathlib
import subprocess
import tempfile
import unittest

BUILD = pathlib.Path(os.environ["CLUSAPI_BUILD"]).absolute()
WINE = pathlib.Path(__file__).resolve().parents[2] / "scripts/wine"
CLIENT = f"Z:{BUILD}/tests/wmi/programs/polling_client.exe".replace("/", "\\")
POLLS = int(os.environ.get("CLUS_POLLS", "300"))


class Polling(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        cls.configuration = cls.folder / "configuration.json"

    def start(self, *command, **variables):
        self.agent = self.enterContext(subprocess.Popen(
            [WINE, BUILD / "bin/clusctl.exe", "run", "--keep=never", "--node=N1,N2", "--as=N2", "--", *command],
            env={**os.environ, "CLUSAPI_WINEPREFIX": f"{self.folder}/wine", **variables}, cwd=self.folder,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))

    def poll(self, kind, count=1):
        """Returns the number of wrong results."""
        print(kind, count, file=self.agent.stdin, flush=True)
        wrong, self.heap = map(int, self.agent.stdout.readline().split())
        return wrong

    def usage(self):
        """Returns the bytes in the agent's heaps, and the descriptors and resident KiB of it and of Wine's server."""
        found = {"heap": self.heap}
        for process in pathlib.Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                name = {"polling_cl": "agent", "wineserver": "server"}.get((process / "comm").read_text()[:10])
                if name and bytes(self.folder) in (process / "environ").read_bytes():
                    found[name] = len(os.listdir(process / "fd"))
                    found[name + " KiB"] = int((process / "status").read_text().split("VmRSS:")[1].split()[0])
        return found

    def check_level(self, kind):
        # The library reuses the slot of a closed handle late, so its table grows at first.
        self.assertEqual(self.poll(kind, 1100 if kind == "api" else 100), 0)
        before = self.usage()
        self.assertEqual(self.poll(kind, POLLS), 0)
        after = self.usage()
        print(f"{POLLS} polls by {kind}:", ", ".join(f"{each} {before[each]} to {after[each]}" for each in before))
        # A cache may still gain a block, and Wine's own services use the server, too.
        for each, margin in ("heap", 8000), ("agent", 10), ("server", 100):
            self.assertLess(after[each], before[each] + margin, each)

    def test_descriptors_and_memory_stay_level_on_a_node(self):
        self.start(CLIENT)
        for kind in "api", "service", "registry", "com", "mi":
            with self.subTest(kind):
                self.check_level(kind)

    def test_they_stay_level_beside_a_node(self):
        self.start("cmd", "/c", f"set CLUSAPI_COMPUTER_NAME=&& {CLIENT}")
        self.check_level("api")

    def test_a_changed_configuration_is_read_again(self):
        self.configuration.write_text("{}")
        self.start(CLIENT, CLUSAPI_CONFIG=f"Z:{self.configuration}")
        self.assertEqual(self.poll("api", 2), 0)
        self.configuration.write_text("{]")
        self.assertEqual(self.poll("api"), 1)

    def test_a_folder_that_the_program_has_chosen_is_closed(self):
        self.start(CLIENT)
        steps = "api", "change-folder", "api", "api", "delete-database"
        self.assertEqual([self.poll(each) for each in steps], [0, 0, 1, 1, 0])


unittest.main()
