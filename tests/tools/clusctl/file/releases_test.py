"""The versions of nodes choose a release of Windows Server."""
import json
import unittest

from cluster_files import CLUSCTL, UNCHANGED, Case

V2016, V2019, V2022 = "10.0.14393", "10.0.17763", "10.0.20348"


def file_of(*versions, **more):
    nodes = {f"N{i}": {"version": version} if version else {} for i, version in enumerate(versions, 1)}
    return {"name": "C1", **more, "nodes": nodes}


def level(state):
    shown = state.shown("show")["cluster"]
    return shown["functionalLevel"], shown["mixedMode"]


class Releases(Case):
    def assert_round_trip(self, file):
        state = self.new_state()
        state.apply(file)
        self.assertEqual(state.exported(), file)
        self.assertEqual(state.apply(file), UNCHANGED)
        return state

    def test_the_oldest_node_gives_the_level(self):
        self.assertEqual(level(self.assert_round_trip(file_of(V2019, V2016))), ("9.8", True))

    def test_a_file_can_hold_the_level_back(self):
        state = self.assert_round_trip(file_of(V2019, V2019, properties={"ClusterFunctionalLevel": 9}))
        self.assertEqual(level(state), ("9.8", True))

    def test_the_default_release_can_be_chosen_and_given_up(self):
        state = self.assert_round_trip(file_of(V2022))
        self.assertNotIn("CsvTimeToWait", state.shown("cluster", "get"))
        state.apply(file_of(None))
        self.assertEqual(state.exported(), file_of(None))
        self.assertIn("CsvTimeToWait", state.shown("cluster", "get"))

    def test_an_added_node_gets_the_versions_of_its_own_release(self):
        state = self.assert_round_trip(file_of(V2019))
        state.apply(file_of(V2019, V2022))
        self.assertEqual(state.exported(), file_of(V2019, None))

    def test_a_file_keeps_a_property_of_a_later_release(self):
        self.assert_round_trip(file_of(V2019, properties={"UseRdmaForStorage": 0}))

    def test_a_newer_node_leaves_the_level_and_an_older_one_lowers_it(self):
        state = self.assert_round_trip(file_of(V2019))
        state("node", "version", "N1", V2022)
        self.assertEqual(level(state), ("10.3", True))
        state("node", "version", "N1", V2016)
        self.assertEqual(level(state), ("9.8", False))

    def test_run_gives_its_release_to_nodes_without_a_version(self):
        state = self.new_state()
        said = state("run", "--release", "2016", "--from", state.save(file_of(None, V2019)), "--", CLUSCTL, "export")
        self.assertEqual(json.loads(said), file_of(V2016, V2019))
        self.assertIn("2016, 2019, 2022 or 2025", state.run("run", "--release", "11", "--", CLUSCTL).stderr)


if __name__ == "__main__":
    unittest.main()
