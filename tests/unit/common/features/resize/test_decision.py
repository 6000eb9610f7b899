"""Which changes of resources are made in place, which take a restart, and which the namespace would reject."""

import msgspec
import pytest
from msgspec.structs import replace

from common.features.resize import sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.decision import TIMEOUT_SECONDS, decide
from common.features.resize.namespace import Admission
from common.features.resize.observation import RECORD, Candidate, FinishResize, RequestResize, WholeObject
from common.kube.objects import ObjectMeta
from common.testing.kubernetes.documents import merged
from common.testing.kubernetes.resizes import resized

APP = ResizeApplication(container="db", field="spec.resources", restart_note="")
BURSTABLE = {"requests": {"cpu": "1", "memory": "1Gi"}, "limits": {"cpu": "2", "memory": "1Gi"}}
GUARANTEED = {"limits": {"cpu": "2", "memory": "1Gi"}}
MORE_CPU = {"limits": {"cpu": "3"}}
MORE_MEMORY = {"limits": {"memory": "2Gi"}}
MEMORY_REFERENCE = {"resourceFieldRef": {"resource": "limits.memory", "containerName": "db"}}
GOMEMLIMIT = [{"name": "GOMEMLIMIT", "valueFrom": MEMORY_REFERENCE}]
RESTARTS_FOR_MEMORY = [{"resourceName": "memory", "restartPolicy": "RestartContainer"}]


def edited(change, before=BURSTABLE, volumes=(), **fields):
    """Return a running pod whose init container has the resources of the main one."""

    def template(resources):
        main = {"name": "db", "resources": resources, **fields}
        spec = {"initContainers": [{"name": "init", "resources": resources}], "containers": [main], "volumes": volumes}
        return {"metadata": {"name": "db-0"}, "spec": spec}

    old = template(before)
    pod = sizes.with_sizes(old, sizes.sizes_of(old))
    pod |= {"kind": "Pod", "status": status_with(pod["spec"]["containers"][0]["resources"])}
    new = template(merged(before, change))
    return Candidate(metadata=ObjectMeta(name="db-0"), pod=pod, old=old, new=new, revision="new")


def status_with(resources):
    return {"phase": "Running", "containerStatuses": [{"name": "db", "state": {"running": {}}, "resources": resources}]}


def verdict(candidate, admission=None, now=0.0):
    return decide(APP, [candidate], admission, now)["db-0"]


def with_record(candidate, record):
    return replace(
        candidate, metadata=ObjectMeta(name="db-0", annotations={RECORD: msgspec.json.encode(record).decode()})
    )


def after_request(candidate, reported):
    call = verdict(candidate).call
    pod = resized(candidate.pod, {"spec": call.spec}) | {"status": status_with(reported)}
    return with_record(replace(candidate, pod=pod), replace(call.record, sent=True))


@pytest.mark.parametrize(
    ("candidate", "resources"),
    [
        (edited({"limits": {"cpu": "3", "memory": "1024Mi"}}), MORE_CPU),
        (edited(MORE_MEMORY), MORE_MEMORY),
        (edited(MORE_CPU, GUARANTEED), {"requests": {"cpu": "3"}, **MORE_CPU}),
        (edited(MORE_CPU, env=GOMEMLIMIT, resizePolicy=RESTARTS_FOR_MEMORY), MORE_CPU),
        (with_record(edited(MORE_CPU), {"original": [[["db", "limits", "cpu"], "garbage"]]}), MORE_CPU),
    ],
)
def test_only_the_edited_values_of_running_containers_are_requested(candidate, resources):
    assert verdict(candidate).call.spec == {"containers": [{"name": "db", "resources": resources}]}


@pytest.mark.parametrize(
    ("candidate", "cause"),
    [
        (edited({"requests": {"cpu": "2"}}), "from Burstable to Guaranteed"),
        (edited({"requests": {"cpu": "1"}}, GUARANTEED), "from Guaranteed to Burstable"),
        (edited(MORE_CPU, {}), "from BestEffort to Burstable"),
        (edited({"limits": {"cpu": None}}), "limits.cpu of container db is removed"),
        (edited({"limits": {"ephemeral-storage": "1Gi"}}), "cannot change ephemeral-storage"),
        (edited({"claims": [{"name": "gpu"}], **MORE_CPU}), "other changes"),
        (edited(MORE_MEMORY, env=GOMEMLIMIT), "resourceFieldRef"),
        (edited(MORE_MEMORY, volumes=[{"downwardAPI": {"items": [MEMORY_REFERENCE]}}]), "resourceFieldRef"),
        (edited(MORE_MEMORY, volumes=[{"emptyDir": {"medium": "Memory"}}]), "emptyDir in memory"),
        (edited(MORE_MEMORY, resizePolicy=RESTARTS_FOR_MEMORY), "RestartContainer"),
        (edited({"limits": {"memory": "512Mi"}}, GUARANTEED), "not known how much is in use"),
        (replace(edited(MORE_MEMORY, {"requests": {"cpu": "1"}}), used_memory=1), "could not be taken back"),
    ],
)
def test_a_restart_has_its_cause(candidate, cause):
    assert cause in verdict(candidate).cause
    assert verdict(candidate).call is None


def test_a_limit_that_the_kubelet_rounds_counts_as_applied():
    reported = {"requests": {"cpu": "5m"}, "limits": {"cpu": "10m"}}
    assert isinstance(verdict(after_request(edited({"limits": {"cpu": "5m"}}, MORE_CPU), reported)).call, FinishResize)


def test_a_withdrawal_keeps_the_qos_class_although_the_request_was_applied():
    candidate = replace(edited({"limits": {"memory": "512Mi"}}, GUARANTEED), used_memory=1)
    stuck = after_request(candidate, {"requests": {"cpu": "2", "memory": "512Mi"}, **GUARANTEED})
    assert verdict(stuck).in_place
    withdrawal = verdict(stuck, now=TIMEOUT_SECONDS).call
    assert resized(stuck.pod, {"spec": withdrawal.spec})["spec"] == candidate.pod["spec"]


def test_a_request_that_was_never_sent_does_not_time_out():
    interrupted = with_record(edited(MORE_CPU), verdict(edited(MORE_CPU)).call.record)
    assert isinstance(verdict(interrupted, now=10 * TIMEOUT_SECONDS).call, RequestResize)


def test_a_refusal_by_a_quota_that_cannot_be_read_blocks_the_restart():
    refused = with_record(edited(MORE_CPU), {"revision": "new", "failure": "exceeded quota: team"})
    assert "list resourcequotas" in verdict(refused).blocker.message


def test_a_container_that_comes_or_goes_is_no_change_of_resources():
    template = edited({}).old
    without = merged(template, {"spec": {"initContainers": None}})
    assert sizes.changes_between(template, without) == sizes.changes_between(without, template) == {}


def test_a_limit_that_may_be_an_autoscalers_blocks_no_rollout():
    candidate = replace(edited({"limits": {"memory": "512Mi"}}, GUARANTEED), used_memory=2**30)
    assert verdict(candidate).blocker.code == "MemoryInUse"
    assert verdict(replace(candidate, old=None)).blocker is None


def quota(hard, **spec):
    spec["hard"] = {"limits.cpu": hard, "pods": "1"}
    status = {"used": {"limits.cpu": "2", "pods": "1"}}
    return [WholeObject(metadata=ObjectMeta(name="team"), spec=spec, status=status)], []


def limit_range(type_="Container", **fields):
    item = {"type": type_, **{name: {"cpu": value} for name, value in fields.items()}}
    return [], [WholeObject(metadata=ObjectMeta(name="team"), spec={"limits": [item]})]


def priority(operator):
    return {"matchExpressions": [{"scopeName": "PriorityClass", "operator": operator, "values": ["high"]}]}


@pytest.mark.parametrize(
    ("limit", "policies", "rejection"),
    [
        ("3", quota("3"), ""),
        ("3", quota("2500m"), "allows 2500m of limits.cpu, and the namespace would use 3."),
        ("3", quota("2", scopes=["Terminating"]), ""),
        ("3", quota("2", scopeSelector=priority("In")), ""),
        ("3", quota("2", scopeSelector=priority("NotIn")), "allows 2"),
        ("1500m", quota("500m"), ""),
        ("1", quota("500m"), "allows 500m"),  # a new QoS class, so the pod would be recreated
        (None, quota("9"), "requires limits.cpu"),
        ("3", limit_range(max="3"), ""),
        ("3", limit_range(max="2"), "at most 2 for each container"),
        ("3", limit_range("Pod", max="2"), "at most 2 for each pod"),
        ("3", limit_range(min="2"), "at least 2"),
        ("3", limit_range(maxLimitRequestRatio="2"), "2 times the request"),
        (None, limit_range(max="2", default="2"), ""),
        (None, limit_range(default="500m"), "below the request"),
    ],
)
def test_a_pod_that_the_namespace_would_reject_is_left_alone(limit, policies, rejection):
    candidate = edited({"limits": {"cpu": limit}})
    blocker = verdict(candidate, Admission([candidate], *policies)).blocker
    assert bool(blocker) == bool(rejection)
    assert not blocker or rejection in blocker.message
