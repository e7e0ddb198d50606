"""The main path of a real cluster, once."""
from machines import main
from real_cluster import RealCluster


class Smoke(RealCluster):
    def test_nginx_follows_a_move_and_outlives_its_machine(self):
        first = self.await_rest()
        second = self.beside(first)
        self.serve_on(second)
        self.harm(second, "kill")
        self.client.await_owner(lambda owner: owner != second)


main()
