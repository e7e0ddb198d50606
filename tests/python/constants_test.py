"""The constants and codes of the package, against the headers and against the table of the SDK's values."""
import multiprocessing
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

import clusapi
from clusapi import constants, errors
from clusapi_test import ROOT, table


def fail_in_worker(code):
    raise clusapi.ClusterError(code, "It is so.")


class Constants(unittest.TestCase):
    def test_modules_are_those_of_the_headers(self):
        with tempfile.TemporaryDirectory() as folder:
            subprocess.run([sys.executable, ROOT / "tools/write-constants", folder], check=True)
            for name in ("constants.py", "errors.py"):
                same = pathlib.Path(folder, name).read_bytes() == (ROOT / "python/clusapi" / name).read_bytes()
                self.assertTrue(same, f"{name} is older than the headers: run tools/write-constants")

    def test_values_are_those_of_the_sdk(self):
        rows = [row for row in table("abi-layout.tsv") if row["kind"] in ("enum", "const")]
        known = [row for row in rows if hasattr(constants, row["member"]) and row["value_dec"]]
        self.assertGreater(len(known), 1200)
        for row in known:
            self.assertEqual(int(row["value_dec"]) % 2**32, getattr(constants, row["member"]) % 2**32, row["member"])

    def test_states_have_a_sign_and_flags_have_none(self):
        self.assertEqual(-1, constants.ClusterGroupStateUnknown)
        self.assertEqual(0x80000000, constants.CLUSTER_ENUM_INTERNAL_NETWORK)
        self.assertEqual(1 << 63, constants.RedirectedIOReasonMax)

    def test_texts_and_names_of_numbers(self):
        self.assertEqual("Generic Service", constants.CLUS_RESTYPE_NAME_GENSVC)
        self.assertEqual("ClusterResourceOnlinePending", constants.CLUSTER_RESOURCE_STATE(129).name)
        self.assertEqual("CLUSCTL_GROUP_GET_NAME", constants.CLUSCTL_GROUP_CODES(0x03000029).name)


class Codes(unittest.TestCase):
    def test_every_documented_code_has_its_name(self):
        manual = re.findall(r"(?m)^\| (\d+|0x\w+) \| `(\w+)`",
                            (ROOT / "docs/reference/errors.md").read_text(encoding="utf-8"))
        self.assertGreater(len(manual), 100)
        for code, name in manual:
            self.assertEqual(int(code, 0), getattr(errors, name, None), name)
        of_microsoft = {int(row["code"]) for row in table("codes.tsv") if row["code"].isdigit()}
        self.assertEqual([], [code for code in of_microsoft if not errors.name_of(code)])

    def test_code_with_a_sign_is_the_same_code(self):
        self.assertIn("CO_E_NOTINITIALIZED", str(clusapi.ClusterError(errors.CO_E_NOTINITIALIZED - 2**32)))

    def test_error_of_a_worker_reaches_its_parent(self):
        with multiprocessing.Pool(1) as pool, self.assertRaises(clusapi.ClusterError) as raised:
            pool.apply_async(fail_in_worker, [5013]).get(120)
        self.assertEqual((5013, "It is so."), (raised.exception.winerror, raised.exception.cause))


if __name__ == "__main__":
    unittest.main()
