"""Runs the Raft model of the simulation in the pods of the fake cluster."""

import random
from typing import NamedTuple

from common.kube.resource import PVC
from common.testing.kubernetes.pods import ProcessExit, environment
from common.testing.kubernetes.volumes import claims_of
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.state import INITIAL_CLUSTER, INITIAL_STATE
from etcd_operator.restore.containers import FETCH_CONTAINER, SWAP_CONTAINER
from tests.conformance.etcd.listeners import Listener
from tests.support.simulation.etcd.etcd import Etcd, initial_member_id
from tests.support.simulation.etcd.raft import DataDir, Ensemble, Entry, Peer
from tests.support.simulation.trace import Trace

NAME = "db"
SOURCES = {f"src-{ordinal}": f"127.72.0.{ordinal + 1}" for ordinal in range(3)}
"""The members of an import's source. They have no pods."""


class Ports(NamedTuple):
    address: str
    client: Listener
    peer: Listener


def options_of(container):
    return dict(word.removeprefix("--").partition("=")[::2] for word in container["args"])


def values_of(data):
    """Return the committed writes."""
    return [entry.write for entry in data.log[: data.commit] if entry.write]


def as_http(text):
    return text.replace("https://", "http://")


class Members:
    """The model knows each member by its http URL, and `schemes` has those of its real peer URLs."""

    def __init__(self, api, load_snapshot):
        rng = random.Random(0)
        self.ensemble = Ensemble(rng, self._linked, lambda leader: None)
        self.etcd = Etcd(rng, Trace(False), self.ensemble, api.now, self._joins, self._crashed)
        self.schemes = {}
        self.ports = {}
        self.staged = {}
        """The options of the staging Jobs that have succeeded, by restore and volume."""
        self._api = api
        self._load_snapshot = load_snapshot
        self._exits = {}
        self._restored_logs = {}

    def urls(self, member, url):
        return tuple(scheme + url.removeprefix("http") for scheme in self.schemes.get(member, ("http",)))

    def start(self, pod):
        self._restore(pod)
        url = pod.option("initial-advertise-peer-urls").replace("$(POD_NAME)", pod.name)
        listed = pod.env[INITIAL_CLUSTER]
        if pod.volume.data is None and pod.env[INITIAL_STATE] == "new":
            self._initial_peers(listed)
        env = {**pod.env, INITIAL_CLUSTER: as_http(listed)}
        version = parse_version(pod.container["image"].rpartition(":")[2])
        process = self.etcd.start(pod.name, pod.uid, as_http(url), pod.volume.data, env, version)
        if isinstance(process, str):
            raise ProcessExit(process)
        process.fresh = False  # it would copy one entry per round
        pod.volume.data = process.data
        self.ports[pod.name] = Ports(pod.ip, Listener(self._api, pod), Listener(self._api, pod, "peer"))

    def start_source(self, version):
        urls = {name: f"http://{name}.src.default.svc:2380" for name in SOURCES}
        env = {INITIAL_STATE: "new", INITIAL_CLUSTER: ",".join(f"{name}={url}" for name, url in urls.items())}
        for name, address in SOURCES.items():
            self.etcd.start(name, name, urls[name], None, env, parse_version(version))
            self.ports[name] = Ports(address, Listener(self._api), Listener(self._api))
        while self.leader() is None:
            self.etcd.round()

    def stop(self, pod):
        self.etcd.stop(pod.uid)
        self.ensemble.notice()

    def is_ready(self, pod):
        """/readyz fails without a quorum, and on a learner."""
        if pod.uid in self._exits:
            raise ProcessExit(self._exits.pop(pod.uid))
        return self.serves(pod.name)

    def serves(self, name):
        process = self.ensemble.by_pod.get(name)
        peer = process and process.data.config.get(process.member)
        return peer is not None and not peer.learner and self.ensemble.leader_of(process) is not None

    def leader(self):
        return next((process for process in self.ensemble if process.leads and self.ensemble.has_quorum(process)), None)

    def at(self, address):
        return next((process for process in self.ensemble if self.ports[process.pod].address == address), None)

    def _restore(self, pod):
        """Do what the restore's init containers do."""
        containers = {container["name"]: container for container in pod.manifest["spec"].get("initContainers", ())}
        if SWAP_CONTAINER not in containers:
            return
        first = containers.get(FETCH_CONTAINER, containers[SWAP_CONTAINER])
        id_ = options_of(first)["id"]
        cluster = initial_member_id(id_)
        if pod.volume.data is not None and pod.volume.data.cluster == cluster:
            return
        restore, *pending = environment(self._api, first).get("RESTORE_PENDING", "-").split()
        if restore != id_:
            raise ProcessExit("RestoreNotPending")
        if pod.name not in pending:
            return
        if FETCH_CONTAINER in containers:
            fetch, etcdutl = options_of(first), options_of(containers["restore"])
        elif (staged := self.staged.pop(self.staging_key(id_, pod), None)) is not None:
            fetch, etcdutl = staged
        else:
            raise ProcessExit("NotStaged")
        peers = self._initial_peers(etcdutl["initial-cluster"], token=restore)
        if restore not in self._restored_logs:
            writes = (Entry(1, write=value) for value in self._load_snapshot(fetch["key"]))
            self._restored_logs[restore] = [Entry(1, config=peers), *writes]
        member = next(peer.id for peer in peers.values() if peer.pod == pod.name)
        pod.volume.data = DataDir(cluster, member, list(self._restored_logs[restore]), term=1)
        pod.volume.data.commit_to(len(pod.volume.data.log))

    def staging_key(self, id_, pod):
        return id_, self._api.require(PVC, claims_of(pod.manifest)["data"])["metadata"]["uid"]

    def _initial_peers(self, listed, token=""):
        peers = {}
        for url in (entry.partition("=")[2] for entry in listed.split(",")):
            member = initial_member_id(as_http(url) + token)
            peers[member] = Peer(member, as_http(url))
            self.schemes[member] = (url.partition(":")[0],)
        return peers

    def _joins(self, data, config):
        peer = config.get(data.member)
        assert peer is None or peer.learner or not peer.started, "a voter starts empty under its old ID"

    def _crashed(self, process):
        self._exits[process.uid] = process.ended

    def _linked(self, one, other):
        return self._can_dial(one, other) and self._can_dial(other, one)

    def _can_dial(self, one, other):
        own = self.ports[one.pod].peer
        target = self.ports[other.pod].peer
        usable = target.schemes.intersection(self.schemes.get(other.member, ("http",)))
        return "http" in usable or bool(usable and target.accepts_tls(own.certificate, own.trusted))
