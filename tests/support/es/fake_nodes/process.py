"""A node of the Elasticsearch that is played, as a process in its pod: it lives as long as nobody ends it.

With `-Dends.in=SECONDS` among its Java options it takes that long to end, once it is asked to.
Arguments: the port at which `nodes.py` listens, the version, elasticsearch.yml, and where the data is.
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
    """As asked for."""
    slowly = re.search(r"-Dends\.in=(\d+)", os.environ.get("ES_JAVA_OPTS", ""))
    time.sleep(int(slowly[1]) if slowly else 0)
    sys.exit(128 + signal.SIGTERM)


signal.signal(signal.SIGTERM, end)
port, version, settings, data = sys.argv[1:]
with socket.create_connection(("127.0.0.1", int(port))) as connection:
    told = {
        "name": os.environ["POD_NAME"], "address": os.environ["POD_IP"], "version": version,
        "settings": Path(settings).read_text(), "data": data,
    }  # fmt: skip
    connection.sendall(json.dumps(told).encode() + b"\n")
    last_words = connection.makefile().read()  # nothing, and no end, as long as it is wanted
sys.exit(last_words or 0)
