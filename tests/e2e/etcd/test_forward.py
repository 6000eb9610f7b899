"""The port forwarding through which the demo and these tests reach pods that use TLS."""

from __future__ import annotations

import gc
import threading

from deploy.install.forward import Forwarded, context_of
from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, Etcd

VERSION = "3.6.16"


def test_pod_termination_leaves_no_socket_open(etcd: Etcd) -> None:
    """A leaked socket causes an unraisable warning when it is collected, which fails the test."""
    etcd.create(size=1, version=VERSION, storage={"size": "256Mi"}, tls={})
    secret = etcd.cluster.get("v1", "Secret", etcd.namespace, "db-client-tls")
    assert secret is not None
    others = set(threading.enumerate())
    connection = Forwarded(
        etcd.cluster.kubeconfig, etcd.namespace, "db-0", CLIENT_PORT, context_of(secret),
        f"db-client.{etcd.namespace}.svc", 5,
    )  # fmt: skip
    assert connection.ask("POST", "/v3/maintenance/status", {})["version"] == VERSION
    forwarding = [thread for thread in threading.enumerate() if thread not in others]
    assert forwarding
    etcd.kill("db-0")
    eventually(lambda: State(not any(t.is_alive() for t in forwarding), "the port is forwarded"), 60)
    connection.close()
    del connection
    gc.collect()
