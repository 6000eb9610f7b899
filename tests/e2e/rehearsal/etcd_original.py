"""An etcd cluster with data, whose edits are rehearsed."""

import grpc

from deploy.install.waiting import State, eventually
from tests.e2e.etcd.conftest import CLIENT_PORT, V1, Etcd
from tests.e2e.etcd.keys import Keys
from tests.e2e.etcd.test_tls import read_secret
from tests.e2e.rehearsal.harness import Original

OLD = "3.5.35"
NEW = "3.6.16"
KEYS = 20
LAST_REVISION = KEYS + 1
PREFIX = "/app/"
REFUSED_BY_NEW = {
    "spec": {"containers": [{"name": "etcd", "env": [{"name": "ETCD_V2_DEPRECATION", "value": "not-yet"}]}]}
}
REFUSAL = 'invalid value "not-yet" for ETCD_V2_DEPRECATION'


def manifest(kind, name, api_version="v1", **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def reading_check(revision):
    """Return a check that passes if the copy has this revision."""
    command = ["/usr/local/bin/etcdctl", "--command-timeout=60s", "--dial-timeout=60s"]
    return {"image": f"quay.io/coreos/etcd:v{NEW}", "command": command, "args": ["get", PREFIX, f"--rev={revision}"]}


def reason_of(status):
    return next(condition["reason"] for condition in status["conditions"] if condition["type"] == "Succeeded")


class EtcdOriginal(Original):
    def __init__(self, cluster, namespace, bucket, api_version=V1):
        super().__init__(cluster, namespace, bucket, (V1, "EtcdCluster"), (V1, "EtcdRehearsal"))
        self.etcd = Etcd(cluster, namespace, api_version)
        self.spec = {"size": 1, "version": OLD, "storage": {"size": "512Mi"}, "tls": {"mode": "Off"}}

    def apply(self, *arguments, **fields):
        self.cluster.apply(manifest(*arguments, **fields), self.namespace)

    def deploy(self, **spec):
        """Create or edit the cluster, and wait until it has settled."""
        self.spec |= spec
        self.etcd.create(**self.spec)

    def edited(self, **spec):
        return manifest("EtcdCluster", "db", self.etcd.api_version, spec=self.spec | spec)

    def schedule(self, **fields):
        return {"name": "rare", "schedule": "0 0 29 2 *", "destination": self.bucket.destination(), **fields}

    def write(self, secret=""):
        """Write the keys, with the client certificate in `secret` if there is one."""
        keys = Keys(f"{self.etcd.address()}:{CLIENT_PORT}", *self._tls(secret))
        for number in range(KEYS):
            keys.put(f"{PREFIX}{number}", "value")
        keys.close()

    def _tls(self, secret):
        if not secret:
            return ()
        files = read_secret(self.etcd, secret)
        credentials = grpc.ssl_channel_credentials(files["ca.crt"], files["tls.key"], files["tls.crt"])
        return credentials, [("grpc.ssl_target_name_override", f"db-client.{self.namespace}.svc")]

    def back_up(self, **spec):
        """Take an on-demand snapshot, and return its key."""
        self.apply("EtcdSnapshot", "one", V1, spec={"clusterName": "db", **spec})
        return self.await_status(V1, "EtcdSnapshot", "one", lambda status: status.get("phase") == "Succeeded")["key"]

    def await_status(self, api_version, kind, name, holds):
        def read():
            return self.cluster.get(api_version, kind, self.namespace, name).get("status", {})

        eventually(lambda: State(bool(holds(status := read())), str(status)), 420, f"the status of {name}")
        return read()
