"""Runs a rehearsal of any application, and checks that it harms nothing and leaves nothing."""

import json
import time
from collections.abc import Callable
from contextlib import contextmanager
from dataclasses import dataclass

from deploy.install.cluster import Cluster
from deploy.install.waiting import State, eventually
from tests.e2e.bucket import Bucket
from tests.e2e.rehearsal.killer import PhaseKiller, phase_of
from tests.support.webhook import webhook

FINAL_PHASES = ("Succeeded", "Failed")
REHEARSAL_SECONDS = 720
COLLECTION_SECONDS = 120
LASTING_KINDS = (
    ("v1", "PersistentVolumeClaim"),
    ("v1", "Secret"),
    ("v1", "ConfigMap"),
    ("v1", "Service"),
    ("apps/v1", "StatefulSet"),
    ("apps/v1", "Deployment"),
    ("batch/v1", "CronJob"),
    ("policy/v1", "PodDisruptionBudget"),
)
EXPIRING_KINDS = (("v1", "Pod"), ("batch/v1", "Job"))


@dataclass
class Original:
    """A settled cluster that writes no backup meanwhile. All else in its namespace counts as part of it."""

    cluster: Cluster
    namespace: str
    bucket: Bucket
    cluster_kind: tuple[str, str]
    rehearsal_kind: tuple[str, str]
    """Like `cluster_kind`, an API version and a kind."""
    restart_process: Callable[[], None] | None = None
    """Kills and starts an operator that runs outside the cluster."""

    def rehearse(self, triad, edited, *flags, kill=False):
        """Run `triad rehearse` on the edited manifest, and return the final status."""

        def start():
            created = triad.json("rehearse", "-f", "-", "--no-wait", *flags, stdin=json.dumps(edited))
            return created["metadata"]["name"]

        return self.run(start, kill=kill)

    def create(self, name, **spec):
        """Create a rehearsal resource, and return its name."""
        api_version, kind = self.rehearsal_kind
        manifest = {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, "spec": spec}
        self.cluster.apply(manifest, self.namespace)
        return name

    def run(self, start, *, kill=False):
        """Return the final status of the rehearsal whose name `start` returns.

        With `kill`, the operator is killed in each phase, and the status lists those phases as `killedIn`.
        """
        killer = PhaseKiller(self.cluster, self.rehearsal_kind[1], self.restart_process)
        phases = {"Pending"}

        def on_poll(phase):
            phases.add(phase)
            killer.release_leases()

        with self.unharmed(killer.review if kill else lambda _: None):
            clusters = self._objects([self.cluster_kind])
            status = self.await_phase(start(), *FINAL_PHASES, on_poll=on_poll)
            assert self._objects([self.cluster_kind]) == clusters, "a final phase means that the copy is gone"
        if kill:
            assert set(killer.phases) == phases.difference(FINAL_PHASES)
        print(json.dumps(status, indent=1))
        return status | {"killedIn": killer.phases}

    def await_phase(self, name, *phases, on_poll=lambda _: None):
        """Print the rehearsal's progress until it has one of these phases, and return its status."""
        printed = set()

        def reached():
            rehearsal = self.cluster.get(*self.rehearsal_kind, self.namespace, name)
            phase = phase_of(rehearsal)
            on_poll(phase)
            text = f"{phase}: {rehearsal.get('status', {}).get('message', '')}"
            if text not in printed:
                printed.add(text)
                print(time.strftime("%T"), name, text, flush=True)
            assert phase in phases or phase not in FINAL_PHASES, text
            return State(phase in phases, text)

        eventually(reached, REHEARSAL_SECONDS, f"phase {' or '.join(phases)} of {name}")
        return self.cluster.get(*self.rehearsal_kind, self.namespace, name)["status"]

    @contextmanager
    def unharmed(self, review=lambda _: None):
        """Check that the block changes no pod, Service or backup of the original, and that what it creates goes."""
        lasting = self._objects([self.cluster_kind, *LASTING_KINDS])
        existing = lasting | self._objects(EXPIRING_KINDS)
        pods = self._pods()
        backups = self.bucket.versions()
        endpoints = set()

        def record(request):
            if request["kind"]["kind"] == "EndpointSlice" and request["object"]:
                endpoints.update(_endpoints(request["object"]))
            return review(request)

        def removed():
            found = self._objects([self.cluster_kind, *LASTING_KINDS, *EXPIRING_KINDS])
            left = sorted(name for uid, name in found.items() if uid not in existing)
            return State(not left, f"{left} remain")

        assert pods
        with webhook(self.cluster, self.namespace, record):
            yield
            eventually(removed, COLLECTION_SECONDS, "the removal of the copy")
        assert self._pods() == pods
        assert self.bucket.versions() == backups
        assert self._objects([self.cluster_kind, *LASTING_KINDS]) == lasting
        joined = {(service, pod) for service, pod in endpoints if service in existing.values()}
        assert not {(service, pod) for service, pod in joined if pod not in existing.values()}

    def _objects(self, kinds):
        return {
            found["metadata"]["uid"]: f"{kind}/{found['metadata']['name']}"
            for api_version, kind in kinds
            for found in self.cluster.list_(api_version, kind, self.namespace)
        }

    def _pods(self):
        """Return the UID and the restart counts of each pod that is not a Job's."""
        return {
            pod["metadata"]["name"]: (
                pod["metadata"]["uid"],
                [container["restartCount"] for container in pod["status"].get("containerStatuses", ())],
            )
            for pod in self.cluster.pods(self.namespace, "!job-name")
        }


def _endpoints(endpoint_slice):
    service = endpoint_slice["metadata"]["labels"]["kubernetes.io/service-name"]
    return {(f"Service/{service}", f"Pod/{one['targetRef']['name']}") for one in endpoint_slice["endpoints"] or ()}
