"""Fake Elasticsearch nodes in the pods of the fake cluster: the simulation's model, with certificates."""

import random
from contextlib import contextmanager
from functools import lru_cache
from unittest.mock import patch

import elastic_transport
import msgspec

from common.features.certificates.parse import parse_certificate
from common.features.certificates.verify import untrusted_issuer
from common.kube.resource import CONFIG_MAP, SECRET
from common.testing.kubernetes.pods import ProcessExit, data_of
from es_operator.api.versions import image_tag, parse_version
from es_operator.tls import observe as tls_observe
from tests.support.simulation.es.elasticsearch import Elasticsearch
from tests.support.simulation.es.http_api import Api
from tests.support.simulation.es.node import parse_settings
from tests.support.simulation.es.shards import Shard
from tests.support.simulation.es.transport import routed_to
from tests.support.simulation.trace import Trace

RELOAD_SECONDS = 6.0
"""Each node reloads its certificates at this interval from its start, so the nodes disagree for a while."""
HTTP = 9200
TRANSPORT = 9300
CERTIFICATE_VOLUMES = {HTTP: "http-tls", TRANSPORT: "transport-tls"}


class _NoDelays(random.Random):
    """Nodes join and leave in the next round, and shards recover in a few seconds."""

    def random(self):
        return 0.5

    def uniform(self, shortest, longest):
        return 2 * shortest


@lru_cache(256)
def _trusts(bundle, certificate):
    return not untrusted_issuer(certificate.encode(), bundle.encode())


def volume_of(pod, name):
    return next(volume for volume in pod.manifest["spec"]["volumes"] if volume["name"] == name)


class Nodes:
    """Passwords are not checked. A shard that has lost its in-sync copies never starts again."""

    def __init__(self, kubernetes):
        self.kubernetes = kubernetes
        self.es = Elasticsearch(_NoDelays(0), Trace(False), lambda: kubernetes.now, self._forms, shutdown_module=True)
        self.documents = set()
        self.snapshots = set()
        """The names of the snapshots in progress."""
        self._files = {}
        """The loaded certificate Secrets, by pod and port."""
        self._loaded_at = {}
        self._copying = []

    def _forms(self, uuid):
        self.documents.clear()
        self.es.shards.clear()

    def start(self, pod):
        config = volume_of(pod, "config")["configMap"]
        settings = parse_settings(data_of(self.kubernetes.api, CONFIG_MAP, config["name"])[config["items"][0]["key"]])
        version = parse_version(image_tag(pod.container["image"]))
        outcome = self.es.start(pod.name, pod.uid, pod.volume.data, version, settings)
        if isinstance(outcome, str):
            raise ProcessExit(outcome)
        pod.volume.data = outcome
        self.es.running[pod.uid].ip = pod.ip
        self.es.running[pod.uid].machine = pod.manifest["spec"]["nodeName"]
        self._reload(pod)

    def stop(self, pod):
        self.es.stop(pod.uid)
        self._files.pop(pod, None)

    def tick(self):
        for pod in self._files:
            if self.kubernetes.now >= self._loaded_at[pod] + RELOAD_SECONDS:
                self._reload(pod)
        for server, trusted in self._files.items():
            for client, presented in self._files.items():
                accepted = _trusts(trusted[TRANSPORT]["ca.crt"], presented[TRANSPORT]["tls.crt"])
                assert accepted, f"{server.name} rejects the transport certificate of {client.name}"
        for shard in self._copying:
            shard.moving.pop(shard.primary, None)
        self.es.round()
        if self.es.master is not None and not self.es.shards:
            self.create_index("documents")

    def create_index(self, name):
        shard = Shard(name, 0, 1, min(node.version for node in self.es.members.values()))
        self.es.shards.append(shard)
        self.es.allocate()
        return shard

    @contextmanager
    def copying(self, shards):
        """Keep these primaries on their nodes. Source: Elasticsearch, SnapshotInProgressAllocationDecider."""
        self._copying += shards
        try:
            yield
        finally:
            for shard in shards:
                self._copying.remove(shard)

    def _secret(self, pod, port):
        return data_of(self.kubernetes.api, SECRET, volume_of(pod, CERTIFICATE_VOLUMES[port])["secret"]["secretName"])

    def _reload(self, pod):
        """A mounted Secret that is deleted keeps its files."""
        self._files[pod] = {port: self._secret(pod, port) or self._files[pod][port] for port in CERTIFICATE_VOLUMES}
        self._loaded_at[pod] = self.kubernetes.now

    def _is_trusted(self, pod):
        """Whether a client with the current ca.crt accepts the node."""
        bundle = self._secret(pod, HTTP).get("ca.crt")
        return bool(bundle) and _trusts(bundle, self._files[pod][HTTP]["tls.crt"])

    def responds(self, service):
        """Whether a client reaches the elected master through a Service."""
        pods = (pod for pod in self.kubernetes.endpoints(service) if pod.uid in self.es.running)
        return any(self.es.joined(self.es.running[pod.uid]) and self._is_trusted(pod) for pod in pods)

    def handshake(self, pod, port, client_pair):
        files = self._files[pod][port]
        if client_pair is not None and not _trusts(files["ca.crt"], client_pair.certificate.decode()):
            return None
        return parse_certificate(files["tls.crt"].encode()).fingerprint

    def send(self, pod, method, path, body):
        if not self._is_trusted(pod):
            raise elastic_transport.ConnectionError("certificate not trusted")
        node = self.es.running[pod.uid]
        if self.es.joined(node) and path.startswith("/_snapshot/_status"):
            return 200, {"snapshots": [{"snapshot": name} for name in sorted(self.snapshots)]}
        if path.startswith("/_nodes/settings"):
            return 200, {"nodes": {node_id: _node_info(member) for node_id, member in self.es.members.items()}}
        if self.es.joined(node) and (path.startswith("/_recovery") or "expand_wildcards=closed" in path):
            return 200, {}
        if self.es.joined(node) and (contents := self._contents(path.partition("?")[0])) is not None:
            return 200, contents
        status, response = Api(self.es).respond(node, method, path, body and msgspec.json.decode(body))
        if status == 503 and not path.startswith("/_cluster/health?timeout="):
            raise elastic_transport.ConnectionTimeout("a real node waits 30 seconds for a master")
        return status, response

    def _contents(self, path):
        """Answer what a rehearsal reads."""
        indices = {"documents": {"primaries": {"docs": {"count": len(self.documents)}}}}
        if path == "/_stats/docs":
            return {"_shards": {"failed": 0}, "indices": indices}
        if path == "/_cluster/state/metadata":
            return {"metadata": {"indices": {"documents": {"state": "open"}}}}
        return {} if path.endswith(("_template", "/pipeline", "/_search", "/allocation/explain")) else None


@contextmanager
def connected(kubernetes, nodes_of):
    """Route each of the operator's connections to the cluster of the pod at its address."""

    def listening_at(address):
        pod = kubernetes.pod_at(address)
        return pod if pod is not None and pod.uid in nodes_of(pod).es.running else None

    def send(address, method, path, body):
        if (pod := listening_at(address)) is None:
            raise elastic_transport.ConnectionError("connection refused")
        return nodes_of(pod).send(pod, method, path, body)

    async def handshake(address, port, client_pair=None):
        pod = listening_at(address)
        return pod and nodes_of(pod).handshake(pod, port, client_pair)

    with routed_to(send, _NoDelays(0)), patch.object(tls_observe, "served_fingerprint", handshake):
        yield


def _node_info(node):
    return {"name": node.name, "roles": node.roles, "settings": dict(node.settings)}
