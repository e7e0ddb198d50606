"""PostgreSQL and Redis on a shared disk, allowed without options, under random faults while a client writes.

The kinds of faults are equally frequent. CLUS_SITE_FAULTS sets their number, and CLUS_SITE_SEED their order.
"""
import os
import random
import re
import shutil
import time
import unittest

from machines import LONG_S, SEED, main, soon
from shared_database import RECIPE, VERSION, SharedDatabase, require_tools
from shared_disk import is_mounted

FAULTS = int(os.environ.get("CLUS_SITE_FAULTS", 10))
REDIS_UNIT = "/lib/systemd/system/redis-server.service"
ROLE = re.search(r"(?s)```text\nn1\$ clusctl role create.*?```", RECIPE)[0]
REDIS_RECIPE = RECIPE[:RECIPE.index("## 3. ")] + """```text
n1$ mkfs.ext4 /dev/disk/by-id/shared
n1$ mount --mkdir /dev/disk/by-id/shared /srv/db
n1$ install -d -o redis -g redis /srv/db/data
n1$ umount /srv/db
```""" + ROLE.replace(f"postgresql@{VERSION}-db", "redis-server").replace("5432", "6379")


class RandomFaults:
    def crash(self, owner, _):
        self.cut_power(owner)

    def split(self, owner, _):
        self.machines("split", owner)

    def lose_switch(self, _, dice):
        for command, seconds in ("cut", dice.uniform(6, 15)), ("heal", 0):
            for machine in (*self.NODES, "n3"):
                self.machines(command, machine)
            time.sleep(seconds)

    def stop_site(self, owner, _):
        self.stop_and_start_site(owner)

    def survive_random_faults(self, unit, is_durable):
        self.start_writer()
        dice, kinds = random.Random(SEED), [self.crash, self.split, self.lose_switch, self.stop_site]
        faults, lost = (kinds * FAULTS)[:FAULTS], set()
        dice.shuffle(faults)
        for fault in faults:
            owner, self.power_cuts = self.listed("n3", "group", "owner")["DB"], []
            standby, = set(self.NODES) - {owner}
            loses_owner = fault in (self.crash, self.split)
            fault(owner, dice)
            if loses_owner:
                soon(lambda: is_mounted(self.disk.devices[standby]), 3 * LONG_S)
            self.await_write()
            self.await_ok()
            self.await_write()
            acknowledged = set(self.acknowledged())
            newly_lost = acknowledged - self.stored() - lost
            lost |= newly_lost
            print(f"{fault.__name__} of {owner}: {len(newly_lost)} of {len(acknowledged)} lost", flush=True)
            self.assertEqual(set(self.power_cuts), {owner} if loses_owner else set(), "the machines that lost power")
            self.assertEqual(self.disk.set(owner, "well"), 0, "the disk was mounted twice")
            self.assertEqual([self.unit(each, unit, "ActiveState") for each in self.NODES].count("active"), 1)
            if is_durable or not loses_owner:
                self.assertEqual(newly_lost, set())
        self.ctl("role offline DB --wait")
        self.on("n1", "e2fsck -f -n /dev/disk/by-id/shared")


class PostgreSql(RandomFaults, SharedDatabase):
    def test_loses_no_row(self):
        self.follow_recipe()
        self.survive_random_faults(f"postgresql@{VERSION}-db", is_durable=True)


@unittest.skipUnless(os.path.exists(REDIS_UNIT), "it takes redis-server")
class Redis(RandomFaults, SharedDatabase):
    """Debian's unit and settings, by which Redis saves when it stops, and otherwise only after minutes."""
    URL = "redis://10.33.43.52"

    def install(self, machine, packages):
        super().install(machine, packages)
        if "postgresql" not in packages:
            return
        shutil.copy(REDIS_UNIT, self.file(machine, "/systemd/units"))
        self.on(machine, "install -d -o redis -g redis /var/log/redis /var/lib/redis")
        self.on(machine, "sed -i -e 's|^dir .*|dir /srv/db/data|' -e '/^bind /d' -e '/^protected-mode/s/yes/no/' "
                         "/etc/redis/redis.conf")
        self.edit_unit(machine, "redis-server", "[Service]\nReadWritePaths=-/srv/db/data\n")

    def prepare_database(self):
        pass

    def stored(self):
        return set(map(int, self.on("n4", f"redis-cli -u {self.URL} keys *").split()))

    def test_loses_keys_only_with_its_machine(self):
        self.follow_recipe(REDIS_RECIPE)
        self.survive_random_faults("redis-server", is_durable=False)


require_tools()
main()
