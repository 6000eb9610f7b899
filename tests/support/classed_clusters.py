"""An EtcdClass and its clusters in the operator's caches, without an API server."""

import asyncio

from msgspec.structs import replace

from common.control.key import Key
from common.control.operator import World
from common.control.reconcile.planner import with_plain_status
from common.features.classes.resolve import resolve
from common.resources.decode import decode, with_class_record
from etcd_operator.api import v1, v1_class
from etcd_operator.operator import OPERATOR

CLASS_KEY = Key(v1_class.KIND.key, "", "standard")
OLD = "3.6.16"
NEW = "3.7.3"


def status(*conditions):
    """Each condition is a type, a status and a reason."""
    stored = [dict(zip(("type", "status", "reason"), one.split(), strict=True)) for one in conditions]
    return {"observedGeneration": 1, "conditions": stored}


READY = status("Available True QuorumAnswers", "Ready True Settled")
REJECTED = status("Available True QuorumAnswers", "Accepted False InvalidSpec")


class Caches:
    """The clusters are in the namespace shop, and the UID of each is its name."""

    def __init__(self, *names):
        self.world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: 1_800_000_000.0)
        self.requeued = []
        self.world.enqueue = self.requeued.append
        self.clusters = self.world.custom[v1.KIND.key]
        self._classes = self.world.custom[CLASS_KEY.kind]
        self.edit_class(OLD)
        for name in names:
            self.put(name)
        self.reconcile_class()

    @property
    def cluster_class(self):
        return self._classes.get("", CLASS_KEY.name)

    def edit_class(self, version, **spec):
        stored = self.cluster_class.status if self.cluster_class else {}
        spec = {"defaults": {"version": version}, **spec}
        self._classes.put(decode(v1_class.KIND, {"metadata": {"name": CLASS_KEY.name}, "spec": spec, "status": stored}))

    def reconcile_class(self):
        observed = asyncio.run(OPERATOR.observe(CLASS_KEY, self.cluster_class, self.world))
        plan = with_plain_status(OPERATOR.analyze(observed))
        self._classes.put(replace(self.cluster_class, status=plan.status))
        return plan

    def new_cluster(self, name, **spec):
        metadata = {"namespace": "shop", "name": name, "uid": name, "generation": 1}
        return decode(v1.KIND, {"metadata": metadata, "spec": {"className": CLASS_KEY.name, **spec}})

    def put(self, name, stored=READY, **spec):
        """Cache a cluster that has the current revision."""
        cluster = self.new_cluster(name, **spec)
        cluster = with_class_record(cluster, replace(resolve(self.cluster_class, cluster), sequence=1))
        self.clusters.put(replace(cluster, status=stored))

    def cluster(self, name):
        return self.clusters.get("shop", name)

    def choice(self, cluster):
        key = Key(v1.KIND.key, "shop", cluster.metadata.name)
        return asyncio.run(OPERATOR.classes.choice(key, cluster, self.world))
