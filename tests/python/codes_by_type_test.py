"""Sends every control code for resources and resource types to every standard type."""
import unittest

import clusapi
from clusapi import constants, errors, properties
from clusapi.testing import Cluster

DISK, VOLUME = "Physical Disk", "a Cluster Shared Volume"
NAMES = {"Network Name", "Distributed Network Name"}
PATHS = {"Generic Application", "Generic Script", "File Share Witness"}

# The types that support a code, by a part of the code's name. The first match counts.
OF_RESOURCES = {
    "UPDATE_TOKEN": {"Cloud Witness"}, "GET_NETWORK_NAME": {"Network Name"},
    "GET_DNS_NAME": NAMES, "NETNAME_": NAMES, "RLUA_": NAMES, "IPADDRESS_": {"IP Address", "IPv6 Address"},
    "IS_SHARED_VOLUME": {DISK, VOLUME}, "SHARED_VOLUME": {VOLUME}, "CSV_": {VOLUME},
    "STORAGE_": {DISK, VOLUME}, "MAINTENANCE_MODE": {DISK, VOLUME},
}
OF_TYPES = {
    "VALIDATE_CREDENTIALS": {"Cloud Witness"}, "VALIDATE_DIRECTORY": {"Generic Application"}, "VALIDATE_PATH": PATHS,
    "GET_ARB_TIMEOUT": {"Cloud Witness", "File Share Witness", DISK}, "NETNAME_": NAMES, "STORAGE_": {DISK},
}


def codes_of(kind):
    return {name: code for name, code in vars(constants).items()
            if name.startswith("CLUSCTL_") and isinstance(code, int) and code >> constants.CLUSCTL_OBJECT_SHIFT == kind}


def input_of(code):
    """Returns input that is well formed, because some codes check their input before their object."""
    function = code & ~(0xFF << constants.CLUSCTL_OBJECT_SHIFT)
    if function in (constants.CLCTL_SET_COMMON_PROPERTIES, constants.CLCTL_VALIDATE_COMMON_PROPERTIES,
                    constants.CLCTL_SET_PRIVATE_PROPERTIES, constants.CLCTL_VALIDATE_PRIVATE_PROPERTIES):
        return properties.encode({"Description": "x"})
    text = "1\\Provider\\Container\0" if function == constants.CLCTL_ADD_CRYPTO_CHECKPOINT else "x\0" * 80
    return text.encode("utf-16-le")


class CodesByType(unittest.TestCase):
    def setUp(self):
        self.lab = Cluster(["N1"], instant=True, config={"disks": [{"signature": 4096}]})
        self.addCleanup(self.lab.close)
        self.api = self.lab.api
        self.types = [each["name"] for each in
                      self.lab.request("cluster show", {"with": ["resourceTypes"]})["resourceTypes"]]

    def result_of(self, handle, code, resource_type=None):
        try:
            properties.control(self.api, handle, code, input_of(code), resource_type)
        except clusapi.ClusterError as error:
            return error.winerror
        return 0

    def is_supported(self, *call):
        return self.result_of(*call) != errors.ERROR_INVALID_FUNCTION

    def new_resources(self):
        """Returns a resource of each type, by that type."""
        group = self.api.CreateClusterGroup(self.lab.handle, "All")
        self.addCleanup(self.api.CloseClusterGroup, group)
        resources = {each: self.api.CreateClusterResource(group, each, each, 0) for each in self.types}
        for each in resources.values():
            self.addCleanup(self.api.CloseClusterResource, each)
        return resources

    def check(self, supporters_by_code, table, everyone):
        """A code outside the table is supported by all types. Codes that no type supports are not judged."""
        matched = set()
        for name, supporters in supporters_by_code.items():
            if supporters:
                part = next((part for part in table if part in name), None)
                matched.add(part)
                with self.subTest(name):
                    self.assertEqual(table.get(part, everyone), supporters)
        self.assertEqual({None, *table}, matched)

    def test_a_resource_refuses_the_codes_of_other_types(self):
        resources = self.new_resources()
        resources[VOLUME] = self.api.OpenClusterResource(self.lab.handle, "Cluster Disk 1")
        self.addCleanup(self.api.CloseClusterResource, resources[VOLUME])
        self.assertEqual(0, self.api.AddResourceToClusterSharedVolumes(resources[VOLUME]))
        self.check({name: {kind for kind, handle in resources.items() if self.is_supported(handle, code)}
                    for name, code in codes_of(constants.CLUS_OBJECT_RESOURCE).items()}, OF_RESOURCES, set(resources))

    def test_a_type_refuses_the_codes_of_other_types(self):
        codes = {**codes_of(constants.CLUS_OBJECT_RESOURCE_TYPE),
                 "STORAGE_IS_CSV_FILE": constants.CLUSCTL_RESOURCE_TYPE_STORAGE_IS_CSV_FILE}
        self.check({name: {kind for kind in self.types if self.is_supported(self.lab.handle, code, kind)}
                    for name, code in codes.items()}, OF_TYPES, set(self.types))

    def test_every_code_of_a_type_says_that_an_unknown_type_is_not_found(self):
        for name, code in codes_of(constants.CLUS_OBJECT_RESOURCE_TYPE).items():
            if any(self.is_supported(self.lab.handle, code, kind) for kind in self.types):
                with self.subTest(name):
                    self.assertEqual(errors.ERROR_CLUSTER_RESOURCE_TYPE_NOT_FOUND,
                                     self.result_of(self.lab.handle, code, "Unknown"))

    def test_every_code_of_a_resource_says_that_a_deleted_resource_is_not_available(self):
        resources = self.new_resources()
        supported = {name: code for name, code in codes_of(constants.CLUS_OBJECT_RESOURCE).items()
                     if any(self.is_supported(each, code) for each in resources.values())}
        self.assertEqual(0, self.api.DeleteClusterResource(resources[DISK]))
        for name, code in supported.items():
            with self.subTest(name):
                self.assertEqual(errors.ERROR_RESOURCE_NOT_AVAILABLE, self.result_of(resources[DISK], code))


if __name__ == "__main__":
    unittest.main()
