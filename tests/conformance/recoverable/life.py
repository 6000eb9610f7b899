"""A database under a writing client, whose manifests are edited, and applied again after each loss."""

import logging
import re
from contextlib import ExitStack, contextmanager

from common.cli.doctor import survey
from common.cli.report import collect
from common.keys import class_keys
from common.kube.resource import NAMESPACE, POD, PVC, resource_of
from common.testing.conformance.trace import Tracer
from common.testing.conformance.user import User
from common.testing.kubernetes.cluster import FakeKubernetes
from common.testing.kubernetes.documents import at, condition_of, merged, name_of
from common.testing.kubernetes.manager import FakeManager
from common.text import epoch
from common.workload.manifests import encode_data
from tests.conformance.recoverable.git import CLASSES, Git
from tests.conformance.recoverable.storage import MISTYPED, kubernetes_id
from tests.conformance.test_objectives import Live

OPERATOR_NAMESPACE = "triad-system"
TICK_SECONDS = 4
TIMEOUT_SECONDS = 900
DELAYS_SECONDS = (0, 0, 2, 12)
"""Between two manifests. In all, that is less than a cluster waits for its default class."""


class Life:
    """Each value is the time at which it was written."""

    def __init__(self, adapter, random):
        self.adapter = adapter
        self.random = random
        self.kubernetes = adapter.kubernetes
        self.api = adapter.api
        self.is_writing = True
        self.written = set()
        """What the database has acknowledged, apart from what the user gave up, or lost within the reported loss."""
        self.foreign = set()
        """What the user gave up, or another cluster has written."""
        self.kubernetes.kubelet.processes = adapter
        self.kubernetes.buckets.unreachable.add(f"{MISTYPED}-default")
        adapter.application.operator()  # declares its kinds
        adapter.user = User(self.kubernetes, None, adapter.manifest(), adapter.fields)
        self.git = Git(adapter)
        self._applied = []
        self._delete_namespace("default")
        self._install()

    def wait(self, seconds, until=bool):
        deadline = self.kubernetes.now + seconds
        while not until():
            if self.kubernetes.now >= deadline:
                return False
            self.kubernetes.loop.advance(TICK_SECONDS)
            self.adapter.tick()
            self.kubernetes.sync()
            for error in self.manager.errors:
                raise error
            self._use_database()
        return True

    def expect(self, what, until):
        assert self.wait(TIMEOUT_SECONDS, until), f"{what}: {self.conditions()}"

    def conditions(self):
        found = at(self.adapter.user.cluster, "status", "conditions") or ()
        return "".join(f"\n  {one['type']}={one['status']} {one['reason']}: {one['message']}" for one in found)

    def _use_database(self):
        stored = self.adapter.read()
        if stored is None:
            return
        assert self.foreign.isdisjoint(stored), f"The cluster serves data that is not its own: {self.conditions()}"
        if not self.git.is_prometheus:  # it scrapes while it gets its history
            assert self.has_data(), f"The cluster serves without its data: {self.conditions()}"
        value = int(self.kubernetes.now)
        if self.is_writing and self.adapter.write(value):
            self.written.add(value)

    def has_data(self):
        stored = self.adapter.read()
        return stored is not None and self.written.issubset(stored)

    def recovery_point(self):
        """Return the time up to which `triad report` promises the data, or None unless it is green."""
        entries = collect.collect(survey.Survey(Live(self.kubernetes), None)).clusters
        green = (one for one in entries if one.name == self.git.name and one.result in ("BackedUp", "Met"))
        return next((epoch(one.loss.recovery_point) for one in green), None)

    def sync(self):
        """Apply Git in a random order, and then delete what it no longer has."""
        self.adapter.user.name = self.git.name
        manifests = [merged({}, one) for one in self.git.manifests()]
        changed = [one for one in manifests if one not in self._applied or self._live(one) is None]
        self.random.shuffle(changed)
        for manifest in changed:
            self.wait(self.random.choice(DELAYS_SECONDS) if manifest is not changed[0] else 0)
            self.kubernetes.log(f"user applies {manifest}")
            self.api.apply(manifest, "git")
        kept = {(one["kind"], name_of(one)) for one in manifests}
        for manifest in self._applied:
            if (manifest["kind"], name_of(manifest)) not in kept and self._live(manifest) is not None:
                self.api.delete(resource_of(manifest), name_of(manifest))
        self._applied = manifests
        if any(not resource_of(one).namespaced or "annotations" in one["metadata"] for one in changed):
            self.wait(TICK_SECONDS)  # these change no generation of the cluster, so the report lags by one reconcile

    def _live(self, manifest):
        return self.api.get(resource_of(manifest), name_of(manifest))

    def delete_cluster(self):
        """Delete the resource and its PVCs, and give up the data."""
        self.api.delete(self.adapter.user.resource, self.adapter.user.name)
        self.expect("The pods stay", lambda: not self.adapter.members())
        for pvc in self.api.all(PVC):
            self.api.delete(PVC, name_of(pvc))
        for pod in self.api.all(POD):
            self.api.delete(POD, name_of(pod))
        self.expect("The PVCs stay", lambda: not self.api.all(PVC))
        self.foreign |= self.written
        self.written = set()

    def advised_branch(self):
        """Return the branch with which the status asks the user to confirm a move, or None."""
        message = condition_of(self.adapter.user.cluster, "RestoreFromPending").get("message", "")
        return next(iter(re.findall(r'branch: "(.*?)"', message)), None)

    def turns_green(self, patience=TIMEOUT_SECONDS):
        """Wait for a green report, and put what the status advises meanwhile into Git."""
        self.wait(patience, lambda: self.recovery_point() or self.advised_branch())
        if not self.recovery_point() and (branch := self.advised_branch()):
            self.git.restore_from = self.git.restore_from | {"branch": branch}
            self.sync()
            self.wait(patience, self.recovery_point)
        return self.recovery_point() is not None

    def lose_if_green(self, delay, patience=TIMEOUT_SECONDS):
        """After the delay, wait for the first green report, and put it to the test. Return whether there was one."""
        self.wait(delay)
        if not self.turns_green(patience):
            return False
        self.lose(self.recovery_point(), everything=self.random.random() < 1 / 3)
        return True

    def lose(self, recovery_point, *, everything):
        """Lose the namespace or the Kubernetes cluster at once, and require that the same manifests bring the data."""
        self.kubernetes.log(f"=== loss of {'everything' if everything else 'the namespace'}")
        self.written = {value for value in self.written if value < recovery_point}
        if everything:
            self._replace_kubernetes()
        else:
            self._delete_namespace("default")
        self._applied = [one for one in self._applied if one["kind"] != "Namespace"]
        self.sync()
        self.await_data()

    def await_data(self):
        self.expect("The data does not come back", self.has_data)
        self.written |= set(self.adapter.read())

    def _delete_namespace(self, name):
        """It comes back without its labels."""
        self.api.delete(NAMESPACE, name)
        while self.api.get(NAMESPACE, name) is not None:
            self.api.collect_garbage()
            self.kubernetes.loop.advance(TICK_SECONDS)
            self.kubernetes.sync()
        self.api.create({"metadata": {"name": name, "labels": {"kubernetes.io/metadata.name": name}}}, NAMESPACE)

    def _replace_kubernetes(self):
        self.api.listeners.remove(self.manager._send)
        self.manager._task.cancel()
        for name in CLASSES:
            self.api.delete(self.adapter.application.cluster_class.resource, name)
        for name in ("default", "kube-system", OPERATOR_NAMESPACE):
            self._delete_namespace(name)
        self._install()
        self.git.backup_owner = kubernetes_id(self.api)

    def _install(self):
        self.api.apply({"metadata": {"name": OPERATOR_NAMESPACE}}, "platform", NAMESPACE)
        metadata = {"name": "tokens.default", "namespace": OPERATOR_NAMESPACE}
        metadata["labels"] = {class_keys.CLASS_SECRET: "namespace"}
        data = encode_data({"sas-token": "sr=c&sig=signature"})
        self.api.create({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data})
        self.manager = FakeManager(self.kubernetes, self.adapter.operator(), self.adapter.poll_seconds)
        Tracer(self.kubernetes, self.manager)


@contextmanager
def open_life(application, folder, random):
    """An exception of the block gets the trace as a note."""
    kubernetes = FakeKubernetes()
    with ExitStack() as stack:
        stack.callback(kubernetes.loop.shut_down)
        stack.callback(logging.disable, logging.root.manager.disable)
        logging.disable(logging.ERROR)
        adapter = application(kubernetes, folder)
        stack.enter_context(adapter.connected())
        try:
            yield Life(adapter, random)
        except Exception as error:
            error.add_note("\n".join(kubernetes.trace))
            raise
