"""The process in the pod of a fake Elasticsearch node. It runs until it is terminated.

The Java option `-Dends.in=SECONDS` delays its exit after SIGTERM. The arguments are the port that `nodes.py` listens
on, the version, the path of elasticsearch.yml and the data directory.
"""

import json
import os
import re
import signal
import socket
import sys
import time
from pathlib import Path


def end(*_: object) -> None:
    """Exit after the configured delay."""
    slowly = re.search(r"-Dends\.in=(\d+)", os.environ.get("ES_JAVA_OPTS", ""))
    time.sleep(int(slowly[1]) if slowly else 0)
    sys.exit(128 + signal.SIGTERM)


signal.signal(signal.SIGTERM, end)
port, version, settings, data = sys.argv[1:]
with socket.create_connection(("127.0.0.1", int(port))) as connection:
    registration = {
        "name": os.environ["POD_NAME"], "address": os.environ["POD_IP"], "version": version,
        "settings": Path(settings).read_text(), "data": data,
    }  # fmt: skip
    connection.sendall(json.dumps(registration).encode() + b"\n")
    exit_message = connection.makefile().read()  # blocks until the server closes the connection
sys.exit(exit_message or 0)
