#!/usr/bin/env python3
"""Runs a command beside a site of three daemons on loopback addresses. It needs no root.

  loopback_site.py [--elsewhere] [--bare-etcd] COMMAND...

The command gets CLUS_SITE, a folder with the roots n1, n2 and n3, and CLUS_SITE_DAEMON, a value for the key "clusnode" of a
configuration, with simulated nodes. simulated.json in the folder has it, too. With --elsewhere it leads to the daemons over HTTPS.
CLUS_SITE_MEMBER has the host and port of n1's etcd.
--bare-etcd starts three more members that no daemon uses, with the same certificates; CLUS_BARE_ETCD has their hosts and ports.
"""
import contextlib
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile

from machines import BIN, ETCD, require_etcd, soon

PORT = 23343
NETWORK = "127.%d.%d" % (random.randint(1, 254), random.randint(0, 254))  # others that run meanwhile have another
HOSTS = {"n%d" % number: "%s.%d" % (NETWORK, number) for number in (1, 2, 3)}


def start(stack, log, *command):
    with open(log, "w") as output:
        process = stack.enter_context(
            subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], stdout=output, stderr=output))
    stack.callback(process.kill)
    return process


def start_machine(stack, folder, name):
    clusnode, log = [BIN / "clusnode", "--root", folder / name], folder / (name + ".log")
    if name != "n1":
        (folder / name / "etc/clusapi").mkdir(parents=True)
        shutil.copy(folder / "n1/etc/clusapi/site.key", folder / name / "etc/clusapi")
    verb = ["init"] if name == "n1" else ["join", "%s:%d" % (HOSTS["n1"], PORT)]
    daemon = start(stack, log, *clusnode, *verb, "--foreground", "--name", name, "--address", HOSTS[name],
                   "--listen", HOSTS[name], "--port", str(PORT), "--etcd", ETCD)

    def serves():
        if daemon.poll() is not None:
            sys.exit(log.read_text())
        status = subprocess.run([*clusnode, "status"], capture_output=True, text=True, check=False)
        return status.returncode == 0 and "waiting" not in status.stdout and "down" not in status.stdout
    soon(serves)


def start_bare_member(stack, folder, name):
    def url(member, offset):
        return "https://%s:%d" % (HOSTS[member], PORT + offset)
    data = folder / name / "var/lib/clusapi"
    tls = [side + option for side in ("--", "--peer-") for option in (
        f"cert-file={data}/member.pem", f"key-file={data}/member.pem", f"trusted-ca-file={data}/authorities.pem", "client-cert-auth")]
    start(stack, folder / f"bare-{name}.log", ETCD, "--name", name, "--data-dir", folder / f"bare-{name}", *tls,
          "--listen-client-urls", url(name, 3), "--advertise-client-urls", url(name, 3),
          "--listen-peer-urls", url(name, 4), "--initial-advertise-peer-urls", url(name, 4),
          "--initial-cluster", ",".join(each + "=" + url(each, 4) for each in HOSTS))
    return "%s %d" % (HOSTS[name], PORT + 3)


def main(command):
    require_etcd()
    options = set()
    while command[0].startswith("--"):
        options.add(command.pop(0))
    with contextlib.ExitStack() as stack:
        folder = pathlib.Path(tempfile.mkdtemp(prefix="site-"))
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        for name in HOSTS:
            start_machine(stack, folder, name)
        daemon = {"folder": str(folder / "n1/run/clusapi")}
        if "--elsewhere" in options:
            daemon = {"machines": ["%s:%d" % (host, PORT) for host in HOSTS.values()], "certificate": str(folder / "tests.pem")}
            subprocess.run([BIN / "clusnode", "--root", folder / "n1", "certificate", "tests"], cwd=folder, check=True,
                           stdout=subprocess.DEVNULL)
        daemon["nodes"] = "simulated"
        (folder / "simulated.json").write_text(json.dumps({"engine": "clusnode", "clusnode": daemon}))
        environment = dict(os.environ, CLUS_SITE=str(folder), CLUS_SITE_DAEMON=json.dumps(daemon),
                           CLUS_SITE_MEMBER="%s %d" % (HOSTS["n1"], PORT + 1))
        if "--bare-etcd" in options:
            environment["CLUS_BARE_ETCD"] = " ".join(start_bare_member(stack, folder, name) for name in HOSTS)
        status = subprocess.run(command, env=environment, check=False).returncode
        if status != 0:
            print("The end of the log of n1:", *(folder / "n1.log").read_text().splitlines()[-20:], sep="\n")
        return status


sys.exit(main(sys.argv[1:]))
