"""Today's runner takes over from a released one, which has written its own notes, while an agent's resource runs."""
from agent import Agent
from machines import main, skip, soon
from released_cluster import RELEASE, ReleasedCluster


class Takeover(ReleasedCluster):
    def test_stops_what_the_old_runner_has_started(self):
        killed, ended = Agent(self, "Killed", "n2"), Agent(self, "Ended", "n3")
        for name, owners in ("Killed", "n2,n1"), ("Ended", "n3,n1"):
            self.ctl(f"role owners {name} --set {owners}")
            self.ctl(f"role online {name} --wait")
        self.replace_programs("n1")

        self.signal("n2", self.daemons("n2", "runner"), "STOP", "KILL")
        self.await_state("Killed", "OnlinePending n1")
        self.assertTrue(killed.is_on("n2"))
        self.replace_programs("n2")
        self.await_state("Killed", "Online n1")
        self.assertFalse(killed.is_on("n2"))

        self.replace_programs("n3")
        self.await_state("Ended", "Online n1")
        self.assertFalse(ended.is_on("n3"))

        # The old notes do not mislead today's runner when it loses a lease of its own.
        self.move("Killed", "n2")
        self.harm("n2", "cut")
        soon(lambda: not killed.is_on("n2"))
        self.mend()
        self.await_state("Killed", "Online n1")
        self.assertNotIn("stop failed", self.ctl("role history Killed"))


if not (RELEASE / "clusctl").exists():
    skip("it takes a folder with a clusctl in CLUS_RELEASE")
main()
