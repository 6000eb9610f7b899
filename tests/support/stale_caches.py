"""A Box and its objects on the in-memory API server, with caches that only the operator's own requests update."""

import dataclasses

import msgspec

from common.control.key import Key
from common.control.operator import World, watch_owned
from common.control.plan import Apply, Delete, Step
from common.control.reconcile.executor import Executor
from common.kube.apply import Applier
from common.kube.objects import Job, PersistentVolumeClaim, RawObject, StatefulSet
from common.kube.resource import CRON_JOB, JOB, PVC, STATEFUL_SET
from common.resources.decode import decode
from common.workload.manifests import owned_object
from tests.support.kube.in_memory import client_of, new_api
from tests.toy.operator import BOX, NAME, OPERATOR

VIEWS = {PVC: PersistentVolumeClaim, JOB: Job, CRON_JOB: RawObject, STATEFUL_SET: StatefulSet}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}


class StaleCaches:
    """The keyword arguments replace fields of the operator."""

    def __init__(self, **operator_fields):
        self.api = new_api("default")
        self.client = client_of(self.api)
        self.box = decode(BOX, self.api.create({"metadata": {"name": "db"}, "spec": {}}, BOX.resource))
        self.key = Key(BOX.key, "default", "db")
        watches = tuple(watch_owned(NAME, kind, view) for kind, view in VIEWS.items())
        self.operator = dataclasses.replace(OPERATOR, watches=watches, **operator_fields)
        self.world = World(self.operator.kinds, watches, clock=self.api.now)
        self.world.custom[BOX.key].put(self.box)
        for watch in watches:
            self.world.store(watch.resource).decode = watch.codec.decode
        self.applier = Applier(self.client, NAME, self.world.stores)
        self.executor = Executor(self.operator, self.world, self.client, self.applier)

    async def execute(self, action, **step_fields):
        return await self.executor.execute(self.key, (Step(action, "Acting", **step_fields),))

    async def apply(self, manifest):
        """Write an object as the operator, so that the cache has it."""
        await self.execute(Apply(manifest))

    def create_and_cache(self, kind, manifest):
        """Create an object as someone else, and deliver its watch event."""
        self.world.remember(kind, msgspec.json.encode(self.api.create(manifest, kind)))

    def uid(self, kind, name):
        return self.api.require(kind, name)["metadata"]["uid"]

    def deletion(self, kind, name):
        return Delete(kind.api_version, kind.kind, "default", name, self.uid(kind, name))

    def pvc(self, name):
        return self._owned(PVC, name, CLAIM)

    def stateful_set(self, replicas, **spec):
        template = {"metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "db"}]}}
        spec |= {
            "replicas": replicas,
            "selector": {"matchLabels": {"app": "db"}},
            "template": template,
            "updateStrategy": {"type": "OnDelete"},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": CLAIM}],
        }
        return self._owned(STATEFUL_SET, "db", spec)

    def job(self, name, *arguments):
        container = {"name": "snapshot", "image": "db", "args": list(arguments)}
        return self._owned(JOB, name, {"template": {"spec": {"containers": [container], "restartPolicy": "Never"}}})

    def cron_job(self, name, *arguments):
        job = self.job(name, *arguments)
        return self._owned(CRON_JOB, name, {"schedule": "@daily", "jobTemplate": {"spec": job["spec"]}})

    def _owned(self, kind, name, spec):
        return owned_object(NAME, self.box, kind, name, {"spec": spec})
