"""A clone with a schedule, and a source in its namespace."""

from common.kube.resource import POD, STATEFUL_SET
from common.testing.kubernetes.documents import condition_of, name_of
from tests.conformance.recoverable.applications import StrictElasticsearch, StrictPrometheus
from tests.conformance.recoverable.neighbor import Production

PERIOD_SECONDS = 600
SCHEDULE = "@every 10m"
SOURCE = "orders"


def holds(life):
    buckets = life.kubernetes.buckets.objects.values()
    return [(objects, key) for objects in buckets for key in objects if key.endswith(".held")]


def shared_production(life):
    """Return a source in another namespace, which has consented."""
    life.git.class_name = None
    production = Production(life)
    production.share_with("default")
    life.git.class_name = ""
    life.git.schedules = {}
    return production


class Staging:
    """The cluster `db`, which has one write of its own."""

    def __init__(self, life, source, values, **spec):
        self.life = life
        self.api = life.api
        self.is_online = isinstance(life.adapter, StrictElasticsearch | StrictPrometheus)
        """Whether a restore resource refreshes it while its pods keep running."""
        spec = life.adapter.cluster_spec() | spec
        life.adapter.cluster_spec = lambda: dict(spec)
        life.git.name = "db"
        life.git.restore_from = {"clone": source, "schedule": SCHEDULE}
        life.is_writing = False
        life.sync()
        life.written = set(values)
        life.await_data()
        life.written = set()
        self.expect("True", "AsScheduled", "The next refresh")
        for objects, key in holds(life):  # the first start has set it, because these buckets check no credentials
            del objects[key]
        self.write()

    def write(self):
        value = int(self.life.kubernetes.now) - 1  # none of the source's
        self.life.expect("The clone takes no write", lambda: self.life.adapter.write(value))
        self.old = set(self.life.adapter.read())

    @property
    def condition(self):
        return condition_of(self.life.adapter.user.cluster, "Refreshed")

    @property
    def restores(self):
        return self.api.all(self.life.adapter.application.restore)

    def expect(self, status, reason, text=""):
        def is_reported():
            found = self.condition
            return (found.get("status"), found.get("reason")) == (status, reason) and text in found["message"]

        self.life.expect(f"Refreshed is not {status} {reason} {text}", is_reported)

    def expect_refresh(self, values, each_tick=bool):
        new = self.old | values if self.life.git.is_prometheus else values

        def is_refreshed():
            each_tick()
            served = self.life.adapter.read()
            assert served is None or set(served) in (self.old, new)
            return served is not None and set(served) == new and self.condition["status"] == "True"

        self.life.expect("The clone is not refreshed", is_refreshed)

    def keeps_serving(self, seconds):
        assert not self.life.wait(seconds, lambda: not self.serves_old_data())

    def serves_old_data(self):
        return set(self.life.adapter.read() or ()) == self.old

    def status(self, type_):
        return condition_of(self.life.adapter.user.cluster, type_)["status"]

    def set(self, field, value):
        *parents, name = self.life.adapter.fields[field]
        patch = {name: str(value).lower() if "annotations" in parents else value}
        for parent in reversed(parents):
            patch = {parent: patch}
        user = self.life.adapter.user
        patch["metadata"] = {**patch.get("metadata", {}), "name": "db"}
        self.api.apply(patch, "user", user.resource)

    def uids(self, *kinds):
        return {name_of(one): one["metadata"]["uid"] for kind in kinds for one in self.api.all(kind)}

    def workloads(self):
        pods = (pod for pod in self.api.all(POD) if pod["metadata"]["ownerReferences"][0]["kind"] != "Job")
        return {name_of(one): one["metadata"]["uid"] for one in (*pods, *self.api.all(STATEFUL_SET))}


class Source:
    """A running cluster in the same namespace. `values` are those in its newest backup."""

    def __init__(self, life):
        self.life = life
        life.git.name = SOURCE
        life.is_writing = False
        life.sync()
        life._applied = [one for one in life._applied if SOURCE not in name_of(one)]
        self.values = set()
        self.write()

    def write(self):
        life = self.life
        user = life.adapter.user
        name, user.name = user.name, SOURCE
        value = int(life.kubernetes.now)
        life.expect("The source takes no write", lambda: life.adapter.write(value))
        self.values.add(value)
        life.expect("The source gets no backup", lambda: any(str(value).encode() in one for one in self.stored))
        user.name = name

    @property
    def stored(self):
        """Its snapshots, without the records that describe them."""
        objects = self.life.kubernetes.buckets.objects["backups"]
        return [body for key, body in objects.items() if f"/{SOURCE}/" in key and not body.startswith(b"{")]
