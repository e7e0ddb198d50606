"""A real cluster that a release has created, and whose machines are upgraded one by one.
CLUS_RELEASE names the folder with the programs and the library of that release."""
import os
import pathlib
import time

from real_cluster import ADDRESS, RealCluster

RELEASE = pathlib.Path(os.environ.get("CLUS_RELEASE", "/nowhere"))


class ReleasedCluster(RealCluster):
    PORT = ""
    old = set()  # the machines that run the release

    @classmethod
    def spawn(cls, *arguments):
        folder = cls.environment["CLUSAPI_BIN"]
        is_old = arguments[0] == "up" or cls.old.intersection(arguments[1:2])
        return super().spawn(*arguments, CLUSAPI_BIN=str(RELEASE) if is_old else folder)

    @classmethod
    def prepare(cls):
        cls.old.update(cls.NODES)
        cls.on("n1", f"clusctl cluster create C1 --node n1,n2,n3 --ip {ADDRESS}/24")

    def replace_programs(self, machine):
        """Returns for how many seconds the cluster's address did not answer meanwhile."""
        began = time.monotonic()
        self.old.remove(machine)
        self.on(machine, "clusnode stop")
        self.client.await_owner(lambda owner: owner != machine)
        self.on(machine, "clusnode start")
        self.await_rest()
        return self.client.since(began).gap("ping")
