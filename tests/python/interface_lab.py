"""A base for tests that send requests to the test interface (docs/reference/test-interface.md)."""
import contextlib
import ctypes
import json
import unittest
import uuid
import warnings

import clusapi.properties
from clusapi import errors
from clusapi.testing import Cluster

INVALID = errors.ERROR_INVALID_PARAMETER


def required_by(kind):
    """Returns private properties with which a resource of that type can start."""
    return {"Generic Service": {"ServiceName": "svc"}, "Virtual Machine": {"VmID": str(uuid.uuid4())}}.get(kind)


class Requests(unittest.TestCase):
    lab = None

    def begin(self, *nodes, **options):
        """Replaces the test's cluster: by default N1, N2 and N3 in 10.0.0.0/24, instant and not strict."""
        if self.lab:
            self.lab.close()
        else:
            stack = contextlib.ExitStack()
            stack.enter_context(warnings.catch_warnings())
            warnings.simplefilter("ignore")
            self.addCleanup(stack.close)
            self.addCleanup(lambda: self.lab.close())
        usual = {"instant": True, "strict": False, **({} if nodes else {"addresses": ["10.0.0.10/24"]})}
        self.lab = Cluster(*nodes, **{**usual, **options})
        self.api = self.lab.api

    def create(self, nodes=("N1", "N2", "N3"), name="C1", addresses=None, **members):
        """Calls CreateCluster, by default with 10.0.0.10/24, and returns its error. `lab.handle` gets the handle."""
        config = clusapi.CREATE_CLUSTER_CONFIG.of(name, nodes, {"10.0.0.10": 24} if addresses is None else addresses)
        for member, value in members.items():
            setattr(config, member, value)
        handle = self.api.CreateCluster(config, None, None)
        if not handle:
            return self.api.last_error()
        self.lab.handle = handle
        return 0

    def told(self, *patterns, kind="advisories"):
        """Checks that exactly one advisory matches each pattern, in order, and clears all advisories and warnings."""
        texts = self.warned(kind)
        self.assertEqual(len(patterns), len(texts), texts)
        for pattern, text in zip(patterns, texts):
            self.assertRegex(text, pattern)

    @contextlib.contextmanager
    def playing(self, computer):
        with self.session() as session:
            self.send(session, "connect as", json.dumps({"computer": computer}))
            yield

    @contextlib.contextmanager
    def session(self, version=7):
        session = clusapi.HANDLE()
        self.assertEqual(0, self.api.ClusapiTestOpen(version, None, None, ctypes.byref(session)))
        try:
            yield session
        finally:
            self.api.ClusapiTestClose(session)

    def send(self, session, operation, text, cluster="C1"):
        """Returns the Win32 code, with the reply or else the cause."""
        reply = ctypes.c_char_p()
        code = self.api.ClusapiTestRequest(session, cluster.encode(), operation.encode(), text.encode(),
                                           ctypes.byref(reply))
        return code, self.api.error(code).cause if code else json.loads(reply.value)

    def attempt(self, operation, arguments, cluster="C1"):
        with self.session() as session:
            return self.send(session, operation, json.dumps(arguments), cluster)

    def ask(self, operation, /, **arguments):
        code, reply = self.attempt(operation, arguments)
        self.assertEqual(0, code, (operation, arguments, reply))
        return reply

    def refuses(self, code, phrase, operation, /, **arguments):
        got, cause = self.attempt(operation, arguments)
        self.assertEqual(code, got, (operation, str(arguments)[:200], cause))
        self.assertIn(phrase, cause, operation)

    def has(self, reply, **members):
        self.assertEqual(members, {key: reply.get(key) for key in members})

    def warned(self, kind="warnings"):
        return [each["text"] for each in self.ask("warning list", clear=True)[kind]]

    def status(self, name, *parts, **arguments):
        return self.ask("computer status", name=name, **{"with": parts}, **arguments)

    def nodes(self):
        """Returns the state of each node or, for one that is down, the reason."""
        states = {0: "Up", 2: "Paused", 3: "Joining"}
        return [each.get("reason") or states[each["state"]] for each in self.ask("cluster show")["nodes"]]

    def stored(self, kind):
        return {each["name"]: each for each in self.ask("cluster show", **{"with": [kind]})[kind]}

    def opening(self, name):
        """Returns the error of OpenCluster, or 0."""
        handle = self.api.OpenCluster(name)
        if not handle:
            return self.api.last_error()
        self.api.CloseCluster(handle)
        return 0

    def add_resource(self, name, group="G", kind="Generic Service", **private):
        api = self.api
        parent = api.OpenClusterGroup(self.lab.handle, group) or api.CreateClusterGroup(self.lab.handle, group)
        resource = api.CreateClusterResource(parent, name, kind, 0)
        private = private or required_by(kind)
        if private:
            clusapi.properties.write(api, resource, private, private=True)
        return parent, resource
