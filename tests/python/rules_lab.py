"""A cluster for the tests of what Windows refuses."""
import re
import shlex
import unittest

from clusapi import ClusterError
from clusapi.testing import Cluster


class Lab(Cluster):
    """C1 with three nodes, the network 10.0.0.0/24 and the empty group G, unless the options say otherwise."""

    def __init__(self, nodes=("N1", "N2", "N3"), **options):
        super().__init__(nodes, **{"addresses": ["10.0.0.10/24"] if nodes else [], "instant": True, **options})
        if nodes:
            self.run("group create G")

    def run(self, *commands):
        for command in commands:
            self.ctl(*shlex.split(command))

    def code(self, command):
        try:
            self.run(command)
        except ClusterError as error:
            return error.winerror
        return 0

    def code_of(self, handle):
        return 0 if handle else self.api.last_error()

    def configure(self, kind, settings):
        """Creates the resource R, and returns the result of setting its private properties."""
        self.run(f"resource create R --group G --type '{kind}'", "resource set R RestartAction=0")
        return self.code("resource set R --private " + settings) if settings else 0

    def start(self, resource="R"):
        """Returns the error with which the resource fails, or 0."""
        self.code(f"resource online '{resource}'")
        shown = self.json("resource", "show", resource)
        return 0 if shown["state"] == "Online" else int(re.search(r"\((\d+)\)", shown["lastFailure"]["text"])[1])

    def warned(self):
        return [each["code"] for each in self.request("warning list", {"clear": True})["warnings"]]


class Refusals(unittest.TestCase):
    def check(self, act, code, **options):
        """Checks that `act` returns `code` in a new cluster, and leaves no warning."""
        with Lab(**options) as lab:
            self.assertEqual((code, []), (act(lab), lab.warned()))
