"""An nginx for machines. Its page is the host name, and it tells if it is started while another one runs."""
import os
import pathlib

SERVE = "/etc/web/serve"
CURL = "curl --silent --show-error --noproxy *"
CONFIGURATION = """daemon off;
pid /run/web.pid;
error_log stderr notice;
events {}
http {
  access_log off;
  server { listen 80; listen [::]:80; return 200 "$hostname\\n"; }
}
"""
# All processes of nginx inherit the lock, so it is free exactly when the last of them has gone.
SCRIPT = """#!/bin/sh
exec 9>>/etc/web/starts
flock --nonblock 9 && how=alone || how=BESIDE
echo "$(date --utc +%T.%3N) $(cat /etc/hostname) $how" >&9
exec /usr/sbin/nginx -c /etc/web/nginx.conf
"""


class Web:
    def __init__(self, test, machines):
        """The machines share one file by hard links."""
        self.file = test.file(machines[0], "/etc/web/starts")
        for machine in machines:
            folder = test.file(machine, "/etc/web")
            folder.mkdir(mode=0o755)
            for name, text in (("nginx.conf", CONFIGURATION), ("serve", SCRIPT)):
                (folder / name).write_text(text)
                (folder / name).chmod(0o755)
            self.file.touch()
            if machine != machines[0]:
                os.link(self.file, folder / "starts")

    @staticmethod
    def is_installed():
        return pathlib.Path("/usr/sbin/nginx").exists()

    def starts(self):
        return self.file.read_text().splitlines()

    def doubles(self):
        return [line for line in self.starts() if not line.endswith(" alone")]
