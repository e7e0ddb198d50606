"""A mistake in a cluster file names its line, and nothing is changed."""
import unittest

from cluster_files import Case


def group(*resources):
    return '"groups": {"G": {"resources": {' + ",".join(resources) + "}}}"


START = '{"name": "C1", "nodes": {"N1": {}, "N2": {}}, "properties": {"Description": "new"},\n'
APP = '"A": {"type": "Generic Application"'
# The mistake is always behind the line feed.
MISTAKES = [
    ('\n"grups": {}', "did you mean groups?"),
    ('"groups": {"G": \n{"node" "N1"}}', "is not valid JSON"),
    ('"groups": {"G": {\n"node": "N3"}}', '"N3" is not a known node of this file'),
    ('"groups": {"G": {},\n"g": {}}', 'another group is called "G", on line 2'),
    ('"groups": {"G": {\n"type": "FileServr"}}', 'did you mean "FileServer"'),
    ('"groups": {"G": {"properties": {\n"Priorty": 1}}}', 'did you mean "Priority"'),
    ('"groups": {"G": {"properties": {\n"Priority": 5000}}}', "takes a number from 0 to 4999"),
    ('"groups": {"G": {"properties": {\n"PersistentState": 1}}}', 'is given by the key "offline"'),
    ('"groups": {"G": {\n"offline": "yes"}}', "expected true or false"),
    (group('\n"A": {}'), 'lacks the key "type"'),
    (group('"A": {\n"type": "SQL Server"}'), 'add it to "types"'),
    (group(APP + ',\n"drive": "E"}'), "only a Physical Disk"),
    (group(APP + ', "private": {\n"X": 1.5}}'), "a whole number"),
    (group(APP + ', "needs": ["B"]}', '"B": {"type": "Generic Service",\n"needs": ["A"]}'), "1059"),
    (group('"I": {"type": "IP Address", "private": {"EnableNetBIOS": 0,\n"Address": "10.0.0"}}'), "private.Address"),
    (group('"A": {"type": "DHCP Service"}', '\n"B": {"type": "DHCP Service"}'), "SINGLETON"),
    ('"sharedVolumes": {\n"D": {}}', "DiskSignature"),
    ('"networks": {"Net": {\n"subnet": "10.0.0.0"}}', "is not a subnet"),
    ('"registry": {\n"Groups\\\\x": {}}', "belongs to the cluster"),
    ('"faults": [\n{"resource": "A"}]', "5007"),
    ('"faults": [\n{"function": "OpenCluster", "hang": true}]', "Only resources can hang"),
]


class Mistakes(Case):
    def test_mistake_names_its_line_and_changes_nothing(self):
        self.ctl("cluster", "create", "C1", "--node", "N1")
        before = self.ctl("dump")
        for text, message in MISTAKES:
            with self.subTest(text):
                self.ctl.save(START + text + "}")
                done = self.ctl.run("apply", "c.json")
                self.assertEqual((done.returncode, done.stdout), (1, ""))
                self.assertIn("c.json:3: ", done.stderr)
                self.assertIn(message, done.stderr)
        self.assertEqual(self.ctl("dump"), before)

    def test_file_with_too_many_values_is_refused_while_it_is_read(self):
        # The text is not even valid JSON, so only a limit in the parser gives this message.
        self.ctl.save('{"name": "C1",\n"samples": [' + "0," * 500_000)
        self.assertRegex(self.ctl.run("apply", "c.json").stderr, r"c\.json:2: samples\[\d+\]: .*limit of 500000 values")

    def test_what_is_no_file_is_refused(self):
        for path, message in ("none.json", "No such file"), (".", "cannot be read"), ("/dev/zero", "at most 64 MiB"):
            self.assertIn(message, self.ctl.run("apply", path).stderr)


if __name__ == "__main__":
    unittest.main()
