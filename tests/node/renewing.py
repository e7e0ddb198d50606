"""Runs a command within loopback_site.py while renewals go to the site's etcd, as those of runners do.

  renewing.py COMMAND...
"""
import base64
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import sys
import time

PAUSE_S = 0.1
RENEWAL = json.dumps({"key": base64.b64encode(b"site/pulse/N1").decode(),
                      "value": base64.b64encode(b"x" * 40).decode()})


def connect():
    data = pathlib.Path(os.environ["CLUS_SITE"]) / "n1/var/lib/clusapi"
    tls = ssl.create_default_context(cafile=data / "authorities.pem")
    tls.load_cert_chain(data / "member.pem")
    host, port = os.environ["CLUS_SITE_MEMBER"].split()
    return http.client.HTTPSConnection(host, int(port), context=tls)


def main(command):
    member = connect()
    with subprocess.Popen(command) as process:
        while process.poll() is None:
            member.request("POST", "/v3/kv/put", RENEWAL)
            answer = member.getresponse()
            text = answer.read()
            assert answer.status in (200, 503), text  # 503: a busy etcd elects
            time.sleep(PAUSE_S)
    return process.returncode


sys.exit(main(sys.argv[1:]))
