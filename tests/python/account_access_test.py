"""The access that the entries of a cluster's descriptor give to CLUSAPI_ACCOUNT (docs/reference/clusters.md)."""
import os
import unittest
from unittest import mock

import clusapi
from clusapi import constants, errors
from interface_lab import INVALID, Requests

READ, FULL, NONE = constants.CLUSAPI_READ_ACCESS, constants.CLUSAPI_ALL_ACCESS, constants.CLUSAPI_NO_ACCESS
CHANGE = constants.CLUSAPI_CHANGE_ACCESS
ALLOW, DENY = constants.CLUSTER_SET_ACCESS_TYPE_ALLOWED, constants.CLUSTER_SET_ACCESS_TYPE_DENIED
DELETE = constants.CLUSTER_DELETE_ACCESS_CONTROL_ENTRY
ANN, BOB, STAFF = r"CORP\ann", r"CORP\bob", r"CORP\Staff"


class Access(Requests):
    def setUp(self):
        self.begin(["N1.corp.example"])

    def set(self, account, rights, kind=ALLOW):
        return self.api.ClusterSetAccountAccess(self.lab.handle, account, rights, kind)

    def listed(self):
        return {each["account"]: each["level"] for each in self.ask("access list") if not each["default"]}

    def level(self, account):
        """Returns "full", "read" or "none", by the ways in which the account can open the cluster."""
        opens = []
        with mock.patch.dict(os.environ, CLUSAPI_ACCOUNT=account):
            for asked in 0x10000000, 0x80000000, 0x02000000:  # GENERIC_ALL, GENERIC_READ, MAXIMUM_ALLOWED
                granted = clusapi.DWORD()
                handle = self.api.OpenClusterEx("C1", asked, granted)
                opens.append(granted.value if handle else self.api.last_error())
                if handle:
                    self.api.CloseCluster(handle)
        denied = errors.ERROR_ACCESS_DENIED
        return {(0x10000000, 0x80000000, 0x10000000): "full", (denied, 0x80000000, 0x80000000): "read",
                (denied, denied, denied): "none"}.get(tuple(opens), opens)

    def test_entries_of_a_user_and_its_groups_combine_and_a_denial_comes_first(self):
        for change, ann, bob in [((ANN, READ), "read", "none"), ((STAFF, CHANGE), "full", "none"),
                                 ((STAFF, FULL), "full", "full"), ((ANN, CHANGE, DENY), "read", "full"),
                                 ((ANN, NONE, DENY), "none", "full"), ((ANN, FULL), "none", "full"),
                                 ((ANN, 0, DELETE), "full", "full"), ((STAFF, READ), "read", "read"),
                                 ((STAFF, 0, DELETE), "none", "none"), (("Everyone", READ), "read", "read")]:
            self.assertEqual(0, self.set(*change), change)
            self.assertEqual((ann, bob), (self.level(f"{ANN},{STAFF}"), self.level(f" {BOB} , {STAFF} ,")), change)

    def test_the_list_keeps_the_name_of_each_account_until_it_is_deleted(self):
        self.assertEqual([0, 0, 0], [self.set(ANN, READ), self.set(BOB, FULL), self.set(STAFF, NONE, DENY)])
        self.assertEqual({ANN: "read", BOB: "full", STAFF: "none"}, self.listed())
        self.assertEqual(0, self.set(BOB.upper(), 0, DELETE))
        self.assertEqual({ANN: "read", STAFF: "none"}, self.listed())

    def test_a_sid_is_read_up_to_its_limits(self):
        for sid, is_sid in [("S-1-5-7001", True), ("s-1-5-7002", True), ("S-2-5-7001", False), ("S-1-5", False),
                            ("S-1-5" + "-9" * 15, True), ("S-1-5" + "-9" * 16, False), ("S-1-5-7001-", False),
                            (f"S-1-5-{2**32 - 1}", True), (f"S-1-5-{2**32}", False), ("S-1-5x7", False),
                            (f"S-1-{2**48 - 1}-1", True), (f"S-1-{2**48}-1", False)]:
            self.set(sid, READ)
            self.assertEqual(is_sid, sid.upper() in [each["sid"] for each in self.ask("access list")], sid)

    def test_wrong_rights_kinds_and_accounts_change_nothing(self):
        for change, code in [((ANN, 0), INVALID), ((ANN, NONE | READ), INVALID), ((ANN, 8), INVALID),
                             ((ANN, READ, DELETE + 1), INVALID), ((r"OTHER\ann", READ), errors.ERROR_NONE_MAPPED),
                             ((r"OTHER\ann", 0, DELETE), errors.ERROR_NONE_MAPPED)]:
            self.assertEqual(code, self.set(*change), change)
        self.assertRegex(self.api.error(code).cause, r"OTHER\\ann.*domain corp.example")
        self.assertEqual({}, self.listed())

    def test_each_spelling_of_an_account_names_the_same_one(self):
        self.set("ann", READ)
        self.assertEqual({ANN: "read"}, self.listed())
        for account, level in [("ANN", "read"), ("ann@corp.example", "read"), (r"corp.example\ann", "read"),
                               ("ann@CORP", "read"), ("ann@other.example", "none"), (r"OTHER\Administrator", "none"),
                               (r"CORP\Administrator", "full"), ("bob,Domain Admins", "full"), ("SYSTEM", "full"),
                               (r"\Administrators", "full"), ("s-1-5-32-544", "full"), ("NETWORK SERVICE", "read"),
                               ("LOCAL SERVICE", "none")]:
            self.assertEqual(level, self.level(account), account)
        for name in [". .", "S-1-x", "a\u200bb", *(f"a{each}b" for each in '"/[]:;|=,+*?<>')]:
            self.assertEqual(errors.ERROR_NONE_MAPPED, self.set(name, READ), name)

    def test_everybody_is_in_the_general_groups_and_only_a_domain_account_in_domain_users(self):
        for group, sid, of_service in [("Authenticated Users", "S-1-5-11", "read"), ("Users", "S-1-5-32-545", "read"),
                                       ("Domain Users", "S-1-5-21-", "none")]:
            self.ask("access set", read=[group])
            added, = (each for each in self.ask("access list") if not each["default"])
            self.assertTrue(added["sid"].startswith(sid) and added["account"].endswith(group), added)
            self.assertEqual(["read", of_service], [self.level(ANN), self.level("LOCAL SERVICE")], group)


if __name__ == "__main__":
    unittest.main()
