"""Clients that know nothing of this project use root\\MSCluster under `clusctl run`, in Wine 10.

With the argument "list", each prints a line for every member of every instance: class, number, member, type and value.
With the name of a node, it moves the group Web1 there and tries more of its interface.
CLUSAPI_BUILD names the build folder.
"""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
CLUSCTL = pathlib.Path(os.environ["CLUSAPI_BUILD"]).absolute() / "bin/clusctl.exe"
CLASSES = re.findall(r"(?m)^MSCluster_\w+", (ROOT / "management/cim/classes.tsv").read_text())
PYTHON = subprocess.check_output([ROOT / "scripts/windows-python"], text=True).strip()
PWSH = "& $PSHOME/pwsh.exe -NoProfile -File"
CLIENTS = {"cscript": "cscript //nologo client.vbs", "pywin32": f"& 'Z:{PYTHON}' client.py", "go": "./client.exe",
           "management": PWSH + " management.ps1", "cim": PWSH + " cim.ps1"}


class Clients(unittest.TestCase):
    maxDiff = 4000

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "tests/wmi/clients", cls.folder, dirs_exist_ok=True)
        subprocess.run([ROOT / "scripts/windows-go", "build", "client.go"], cwd=cls.folder, check=True)

    def run_in_cluster(self, *commands):
        (self.folder / "all.ps1").write_text("\n".join(commands))
        start = f"& 'Z:{CLUSCTL}' run --keep never --from cluster.json '--' {PWSH[2:]} all.ps1 | Out-String"
        done = subprocess.run([ROOT / "powershell/tests/windows/pwsh", "-NoProfile", "-Command", start], text=True,
                              cwd=self.folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600)
        # These clients run without our module on purpose.
        return re.sub(r"Warning: The PowerShell module was not found.*", "", done.stdout.replace("\0", "")).strip()

    def test_all_find_the_same_values_and_types_in_every_class(self):
        said = self.run_in_cluster(*(f"{command} list | Set-Content {name}.txt" for name, command in CLIENTS.items()))
        lists = {name: (self.folder / f"{name}.txt").read_text().replace("\0", "").splitlines() for name in CLIENTS
                 if (self.folder / f"{name}.txt").exists()}
        first = lists.get("pywin32", [])
        self.assertCountEqual({line.split("|")[0] for line in first}, CLASSES, said)
        self.assertIn("MSCluster_Node|1|Name|string|N2", first)
        for name in CLIENTS:
            with self.subTest(name):
                self.assertEqual(sorted(set(filter(None, lists.get(name, []))) ^ set(first))[:10], [], said)

    def check_move(self, client, *expected):
        said = self.run_in_cluster(CLIENTS[client] + " N2 | Out-String",
                                   f"& 'Z:{CLUSCTL}' group show Web1 --json | Out-String")
        self.assertEqual(list(filter(None, said.split("{")[0].splitlines())), list(expected), said)
        self.assertRegex(said, r'"owner": "N2"')

    def test_cscript_moves_a_group(self):
        self.check_move("cscript", "N1 to N2", "3000 Other", "N3,N1", "N2", "80041002", "80043001", "1")

    def test_pywin32_moves_a_group(self):
        self.check_move("pywin32", "N2", "['Name']", "0x8004102e")

    def test_go_moves_a_group(self):
        self.check_move("go", "N2", "0 19")

    def test_system_management_moves_a_group(self):
        self.check_move("management", "N1 to N2", "3000", "N2", "InvalidClass")

    def test_the_cim_cmdlets_move_a_group(self):
        self.check_move("cim", "N1 to N2", "3000", "N2", "N3,N1", "HRESULT 0x80041010 MetadataError")


unittest.main()
