"""Put a `Deployed` server into the middle of an operation, and read what its plan does about the others."""

from common.sdk import timestamp
from prom_operator.server.names import COMPARISON_ANNOTATION, TEMPLATE_ANNOTATION
from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import applied, resource

HIBERNATE = {"triad.dev/hibernated": "true"}


class FakePodLookup:
    """A fake of the live reads, which knows only the pods of a `Deployed` and the Secret `pager`."""

    def __init__(self, world):
        self.pods = world.pods

    async def live(self, resource, namespace, name, type_):
        if (resource.kind, name) == ("Secret", "pager"):
            return type_()
        assert resource.kind == "Pod"
        return self.pods.get(name)

    async def serves_group(self, group):
        return False

    async def get(self, resource, namespace, name, type_):
        assert resource.path(namespace, name) == "/version"
        return type_("v1.34.3")


def accepted(**spec):
    world = Deployed(enableAdminAPI=True, **spec)
    world.accept()
    return world


def request_snapshot(world, status=None, **spec):
    """Create the snapshot `s`, and return its plan."""
    spec = {"prometheusName": "x", "destination": {"bucket": "backups"}, **spec}
    manifest = resource("PrometheusSnapshot", "s", spec)
    manifest["metadata"]["creationTimestamp"] = timestamp(world.time)
    world.put({**manifest, "status": status or {}})
    return world.plan("s", kind="PrometheusSnapshot")


def start_snapshot(world):
    jobs = applied(request_snapshot(world))
    assert jobs
    for job in jobs:
        world.put({**job, "status": {"active": 1, "startTime": timestamp(world.time)}})
    return jobs


def finish_jobs(world, jobs, result="Complete"):
    end = {"type": result, "status": "True", "lastTransitionTime": timestamp(world.time)}
    for job in jobs:
        world.put({**job, "status": {"conditions": [end]}})


def start_rollout(world, **edit):
    """Give the first StatefulSet the edit. None of its pods has been replaced yet."""
    manifest = next(m for m in applied(world.edit(**edit)) if m["kind"] == "StatefulSet")
    world.accept()
    status = {"updateRevision": "new", "updatedReplicas": 0}
    world.change_stateful_set(annotations=manifest["metadata"]["annotations"], spec=manifest["spec"], status=status)


def recreate_stateful_set(world):
    """Leave a new StatefulSet that its controller has not seen, and that has adopted no pod."""
    live = world.stateful_sets[world.name]
    live["metadata"] |= {"uid": "recreated", "generation": 1}
    live["status"] = {}
    world.put(live)


def replace_pod(world, name):
    labels = world.stateful_sets[world.name]["spec"]["template"]["metadata"]["labels"]
    world.pods[name]["metadata"]["labels"] = {**labels, "controller-revision-hash": "new"}
    world.put(world.pods[name])


def hold_rollout(world, phase):
    """Update the first pod, and let the second wait in this phase of their comparison."""
    start_rollout(world, logLevel="error")
    replace_pod(world, "prometheus-x-1")
    digest = world.stateful_sets[world.name]["metadata"]["annotations"][TEMPLATE_ANNOTATION]
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 1}}
    world.change_stateful_set(
        annotations={COMPARISON_ANNOTATION: f"{phase} {digest}"}, spec={"updateStrategy": strategy}
    )


def finish_rollout(world):
    for ordinal in range(2):
        replace_pod(world, f"{world.name}-{ordinal}")
    world.change_stateful_set(status={"updatedReplicas": 2})


def disrupted(world, plan):
    """Return the StatefulSets of which the plan restarts or removes pods."""
    found = [step.action.name for step in plan.steps if getattr(step.action, "kind", "") == "StatefulSet"]
    for desired in (m for m in applied(plan) if m["kind"] == "StatefulSet"):
        live = world.stateful_sets[desired["metadata"]["name"]]
        digests = {manifest["metadata"]["annotations"][TEMPLATE_ANNOTATION] for manifest in (desired, live)}
        if len(digests) > 1 or desired["spec"]["replicas"] < live["spec"]["replicas"]:
            found.append(desired["metadata"]["name"])
    return found


def operations(plan):
    """Return the type of each operation, with the type that it waits for, or else its state."""
    return {(status.type, status.waits_for or status.state) for status in plan.operations}
