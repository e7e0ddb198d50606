"""Judges the failovers in the history that an Observer has read. There is one cluster, and its node 1 is the machine n1."""
import collections

UP, DOWN = 0, 1
LOST_AFTER_S = 3

# `gone_s`: the shortest and the longest time for which its alive key can have been missing. None: it had rebooted.
Loss = collections.namedtuple("Loss", "revision machine gone_s")


class Failovers:
    def __init__(self, changes, time_of):
        self.time_of = time_of
        self.losses, self.moved, self.violations = [], 0, []
        self.rows, self.gone_at, self.up_with = {}, {}, {}  # the last two by node: a revision; the alive key, while it is up
        for revision, rows in changes:
            for key, row in sorted(rows.items(), key=lambda each: "/run/group/" in each[0]):
                if key.startswith("site/alive/N") and not row:
                    self.gone_at[int(key.rsplit("N")[-1])] = revision
                elif "/run/node/" in key and row:
                    self.see_node(revision, int(key.rsplit("/")[-1]), row)
                elif "/run/group/" in key and row and self.rows.get(key):
                    self.see_group(revision, self.rows[key], row)
                self.rows[key] = row

    def see_node(self, revision, node, row):
        alive = self.rows.get(f"site/alive/N{node}")
        if row["State"] == UP and node not in self.up_with:
            self.up_with[node] = alive
            if not alive:
                self.violations.append(f"{revision}: n{node} is up without its alive key")
        if row["State"] != DOWN or node not in self.up_with:
            return
        came_with, gone_s = self.up_with.pop(node), None
        if alive and alive == came_with:
            self.violations.append(f"{revision}: n{node} is down although it is alive")
        if not alive:
            gone, down = self.time_of(self.gone_at[node]), self.time_of(revision)
            gone_s = (down[0] - gone[1], down[1] - gone[0])
            if gone_s[1] < LOST_AFTER_S:
                self.violations.append(f"{revision}: n{node} is down after {gone_s[1]:.2f} s")
        self.losses.append(Loss(revision, f"n{node}", gone_s))

    def see_group(self, revision, before, row):
        has_quorum = not any(key.endswith("/run/quorum") and each and each.get("NoQuorum") for key, each in self.rows.items())
        is_torn_away = row.get("Lost") and not before.get("Lost") and has_quorum
        is_planned = before.get("MoveTo") or before.get("Away") and not row.get("Away")  # a failback
        has_left = row["Owner"] != before["Owner"]
        if before["Owner"] not in self.up_with:
            self.moved += has_left
        elif is_torn_away or has_left and not is_planned:
            self.violations.append(f"{revision}: a group leaves n{before['Owner']}, which is up")
