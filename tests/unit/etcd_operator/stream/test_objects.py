"""The Deployment and PodMonitor of a continuous backup."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec.structs import replace

from common.control.plan import Apply
from common.features.backups.workloads.jobs import MAX_CRON_JOB_NAME_LENGTH, build_job_pod, stream_name
from common.workload.assigned_uids import without_fixed_ids
from etcd_operator.analyze import analyze
from etcd_operator.backup.objects import scheduled_task
from etcd_operator.cluster.observation import Observation
from etcd_operator.stream.memory import MEMORY_LIMIT_VARIABLE, max_message_bytes
from etcd_operator.stream.objects import NODE_FAILURE_SECONDS, stream_deployment
from tests.support.etcd.streams import schedule, streaming

UNREACHABLE = "node.kubernetes.io/unreachable"


def pod(observed: Observation) -> dict[str, Any]:
    template: dict[str, Any] = stream_deployment(observed, observed.spec.snapshots[0])["spec"]["template"]
    return template


def objects(observed: Observation) -> dict[str, Any]:
    applied = (s.action.object for s in analyze(replace(observed, monitored=True)).steps if isinstance(s.action, Apply))
    return {f"{o['kind']}/{o['metadata']['name']}": o for o in applied}


def test_the_pod_has_the_access_and_placement_of_a_snapshot_job():
    role = {"roleArn": "arn:aws:iam::111122223333:role/db"}
    members = {"spec": {"nodeSelector": {"pool": "db"}, "imagePullSecrets": [{"name": "pull"}]}}
    proxy = {"name": "job", "env": [{"name": "HTTPS_PROXY", "value": "http://proxy"}]}
    observed = streaming(
        schedule(destination={"bucket": "snaps", "secretName": "s3", "webIdentity": role, "serviceAccountName": "b"}),
        podTemplate=without_fixed_ids(members),
        jobs={"podTemplate": {"spec": {"containers": [proxy]}}},
    )
    job = build_job_pod(scheduled_task(observed, observed.spec.snapshots[0]))["spec"]
    spec = pod(observed)["spec"]
    assert {field for field in job if job[field] != spec[field]} == {"restartPolicy", "containers"}
    assert (spec["nodeSelector"], spec["serviceAccountName"]) == ({"pool": "db"}, "b")
    assert "runAsUser" not in spec["securityContext"]
    (theirs,) = job["containers"]
    (ours,) = spec["containers"]
    assert {field for field in theirs if theirs[field] != ours[field]} == {"name", "args", "resources", "env"}
    assert [v for v in ours["env"] if v["name"] != MEMORY_LIMIT_VARIABLE] == theirs["env"]
    assert ours["args"] == ["etcd_operator", "stream", *theirs["args"][2:], "--port=8080"]
    assert "--continuous" in theirs["args"]


@pytest.mark.parametrize(("request_mib", "limit_mib"), [(2, 256), (48, 684), (100, 1308)])
def test_the_memory_limit_admits_the_largest_message_of_etcd(request_mib, limit_mib):
    (container,) = pod(streaming(etcd={"maxRequest": f"{request_mib}Mi"}))["spec"]["containers"]
    assert container["resources"]["limits"] == {"memory": f"{limit_mib}Mi"}
    assert max_message_bytes(str(limit_mib << 20)) >= (request_mib << 20) + (512 << 10)


def test_settings_that_only_a_job_may_have_are_dropped():
    spec = pod(streaming(jobs={"podTemplate": {"spec": {"activeDeadlineSeconds": 60, "restartPolicy": "Never"}}}))
    assert spec["spec"]["restartPolicy"] == "Always"
    assert "activeDeadlineSeconds" not in spec["spec"]


@pytest.mark.parametrize(("field", "seconds"), [("podTemplate", NODE_FAILURE_SECONDS), ("jobs", None)])
def test_only_the_job_settings_keep_the_pod_on_a_failed_node(field, seconds):
    forever = {"spec": {"tolerations": [{"key": UNREACHABLE, "operator": "Exists"}]}}
    observed = streaming(**{field: forever if field == "podTemplate" else {"podTemplate": forever}})
    first = next(t for t in pod(observed)["spec"]["tolerations"] if t["key"] == UNREACHABLE)
    assert first.get("tolerationSeconds") == seconds


def test_only_its_own_objects_select_the_pod():
    observed = streaming(
        schedule(), schedule("other", prefix="other"), podTemplate={"metadata": {"labels": {"a": "b"}}}
    )
    labels = pod(observed)["metadata"]["labels"]
    selectors = {n: o["spec"]["selector"] for n, o in objects(observed).items() if "selector" in o.get("spec", ())}
    matching = {name for name, s in selectors.items() if s.get("matchLabels", s).items() <= labels.items()}
    assert {"Service/db-client", "PodDisruptionBudget/db", "PodMonitor/db"} < set(selectors)
    assert matching == {"Deployment/db-stream-hourly", "PodMonitor/db.stream.hourly"}
    assert labels.keys().isdisjoint({"a", "app", "etcd_cluster"})


def test_the_pod_monitor_goes_with_the_deployment():
    (owner,) = objects(streaming())["PodMonitor/db.stream.hourly"]["metadata"]["ownerReferences"]
    assert (owner["kind"], owner["uid"]) == ("Deployment", "uid-hourly")


def test_the_members_metrics_say_how_many_streamers_to_expect():
    def relabelings(*schedules):
        (endpoint,) = objects(streaming(*schedules))["PodMonitor/db"]["spec"]["podMetricsEndpoints"]
        return [(r["targetLabel"], r["replacement"]) for r in endpoint.get("metricRelabelings", ())]

    assert relabelings(schedule(), schedule("other", prefix="other")) == [("continuous_backups", "2")]
    assert relabelings(schedule(suspend=True)) == relabelings(schedule(continuous=False)) == []


def test_names_are_short_and_unique():
    pairs = [("a-stream-b", "c"), ("a", "b-stream-c"), ("a-stream", "b"), ("a", "stream-b")]
    pairs += [("x" * 52, "y" * 19 + end) for end in "ab"]
    names = {stream_name(*pair) for pair in pairs}
    assert len(names) == len(pairs)
    assert max(map(len, names)) <= MAX_CRON_JOB_NAME_LENGTH


def test_the_pod_has_the_common_labels():
    assert pod(streaming(commonMetadata={"labels": {"team": "shop"}}))["metadata"]["labels"]["team"] == "shop"
