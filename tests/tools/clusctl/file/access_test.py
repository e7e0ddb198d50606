"""The domain of a cluster and its accounts, in files and commands."""
import json
import os
import unittest

from cluster_files import CLUSCTL, UNCHANGED, Case

PLAIN = {"name": "C1", "nodes": {"N1": {}}}
FILE = {**PLAIN, "domain": "corp.example", "fullAccess": ["CORP\\Operators"], "readAccess": ["CORP\\monitor"],
        "noAccess": ["BUILTIN\\Guests"]}


class Access(Case):
    def test_a_file_has_the_domain_and_the_accounts(self):
        state = self.new_state()
        state.apply(FILE)
        self.assertEqual(state.exported(), FILE)
        other_spelling = {**FILE, "readAccess": ["MONITOR@corp.example"], "fullAccess": ["operators", "Administrators"]}
        for same in FILE, PLAIN, other_spelling:
            self.assertEqual(state.apply(same), UNCHANGED)
        state.apply({**PLAIN, "fullAccess": ["monitor"]})
        self.assertEqual(state.exported(), {**PLAIN, "domain": "corp.example", "fullAccess": ["CORP\\monitor"],
                                            "noAccess": FILE["noAccess"]})

    def test_commands_do_the_same(self):
        state = self.new_state()
        state.apply(PLAIN)
        self.assertIn("the cluster has none", state.run("cluster", "access", "monitor", "read").stderr)
        self.assertIn("is not a DNS domain", state.run("cluster", "domain", "a b").stderr)
        state("cluster", "domain", "corp.example")
        for account, level in [("Operators", "read"), ("Operators", "full"), ("monitor", "read"), ("Guests", "none"),
                               ("ann", "full"), ("ann", "default")]:
            state("cluster", "access", account, level)
        self.assertEqual(state.exported(), FILE)
        self.assertEqual(state.run("cluster", "access", "ann", "some").returncode, 64)

    def test_a_default_account_gets_its_own_level_back(self):
        state = self.new_state()
        state.apply(PLAIN)
        for level, lists in ("read", {"readAccess": ["BUILTIN\\Administrators"]}), ("full", {}), (
                "none", {"noAccess": ["BUILTIN\\Administrators"]}), ("default", {}):
            state("cluster", "access", "Administrators", level)
            self.assertEqual(state.exported(), {**PLAIN, **lists})
        state.environment["CLUSAPI_ACCOUNT"] = "Administrators"
        state(program=CLUSCTL.with_name("cluster_info"))

    def test_the_account_of_run_is_for_programs_and_not_for_clusctl(self):
        state = self.new_state()
        run = ("run", "--node", "N1", "--domain", "corp.example", "--account")
        program = os.path.join(os.path.dirname(CLUSCTL), "cluster_info")
        state(*run, "Administrator", "--", program)
        self.assertIn("ERROR_ACCESS_DENIED", state.run(*run, "ann", "--keep", "never", "--", program).stderr)
        self.assertEqual(json.loads(state(*run, "ann", "--", CLUSCTL, "export"))["domain"], "corp.example")


if __name__ == "__main__":
    unittest.main()
