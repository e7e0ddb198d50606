"""Property lists, alone and through the library."""
import unittest

from clusapi import ClusterError, constants, errors, properties
from clusapi.properties import ExpandSz, FileTime, LargeInteger, Long, SecurityDescriptor, ULargeInteger, Word
from clusapi.testing import Cluster

ALL = {"Text": "Größe \U0001F600", "Empty": "", "Path": ExpandSz("%TEMP%"), "List": ["a", "b c"], "None": [],
       "Dword": 2**32 - 1, "Word": Word(7), "Long": Long(-1), "Big": ULargeInteger(2**63), "Low": LargeInteger(-2**63),
       "Time": FileTime(5), "Bytes": b"\0\1\2", "Descriptor": SecurityDescriptor(b"\1")}


def typed(values):
    return {name: (type(value), value) for name, value in values.items()}


class Lists(unittest.TestCase):
    def test_layout_is_that_of_the_documentation(self):
        self.assertEqual(bytes.fromhex("01000000 03000400 06000000 4100 6200 0000 0000"
                                       "02000100 04000000 07000000 00000000 00000000"), properties.encode({"Ab": 7}))

    def test_every_format_comes_back(self):
        self.assertEqual(typed(ALL), typed(properties.decode(properties.encode(ALL))))

    def test_list_that_is_cut_is_refused(self):
        whole = properties.encode(ALL)
        for size in range(1, len(whole) - 4):
            with self.assertRaisesRegex(ValueError, "damaged"):
                properties.decode(whole[:size])

    def test_value_that_would_change_is_refused(self):
        for value in (-1, 2**32, Word(65536), "a\0b", ["a", ""], [1]):
            with self.assertRaisesRegex(ValueError, "'Port'"):
                properties.encode({"Port": value})
        with self.assertRaisesRegex(TypeError, "float"):
            properties.encode({"Port": 1.5})


class Objects(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(instant=True)
        self.addCleanup(self.cluster.close)
        self.api = self.cluster.api

    def test_clusctl_reads_what_was_written(self):
        group = self.api.CreateClusterGroup(self.cluster.handle, "Web")
        values = {"Code": "0042", "Port": 80, "Names": ["a", "b"], "Big": ULargeInteger(1), "Long": "x" * 9000}
        self.assertTrue(properties.write(self.api, group, values, private=True))
        properties.write(self.api, group, {"BIG": 2**40}, private=True)
        values["Big"] = ULargeInteger(2**40)
        self.assertEqual(values, self.cluster.json("group", "get", "Web", "--private"))
        self.assertEqual(typed(values), typed(properties.read(self.api, group, private=True)))

    def test_resource_that_is_online_stores_its_properties(self):
        self.cluster.add_group("Web")
        resource = self.api.OpenClusterResource(self.cluster.handle, "Web")
        self.assertFalse(properties.write(self.api, resource, {"ServiceName": "w3svc"}, private=True))
        self.assertEqual("Generic Service", properties.read(self.api, resource)["Type"])

    def test_type_is_named_beside_its_cluster(self):
        found = properties.read(self.api, self.cluster.handle, resource_type="IP Address")
        self.assertEqual("IP Address", found["Name"])

    def test_refusal_is_an_error(self):
        with self.assertRaises(ClusterError) as raised:
            properties.control(self.api, self.cluster.handle, constants.CLUSCTL_GROUP_GET_NAME)
        self.assertEqual(errors.ERROR_INVALID_FUNCTION, raised.exception.winerror)


if __name__ == "__main__":
    unittest.main()
