"""What the operator finds of a Helm release with etcd as a subchart, before and after the cutover."""

from __future__ import annotations

from types import SimpleNamespace

import msgspec
import pytest
from msgspec.structs import replace

from common.kube.errors import Forbidden
from common.kube.lookup import Lookup
from common.kube.resource import CRON_JOB
from common.sdk import POD, SECRET, SERVICE, STATEFUL_SET
from etcd_operator.analyze import analyze
from etcd_operator.live_import.differences import differences
from etcd_operator.live_import.observation import ImportState
from etcd_operator.live_import.observe_workload import observe_source_workload
from etcd_operator.workload.names import pod_selector
from tests.support.etcd.imports import ENDPOINT, checking, importing
from tests.support.etcd.observations import cluster
from tests.support.helm_records import record_data

SELECTOR = {"app.kubernetes.io/name": "etcd", "app.kubernetes.io/instance": "shop"}
LABELS = {**SELECTOR, "app.kubernetes.io/managed-by": "Helm", "helm.sh/chart": "etcd-12.0.20"}
METADATA = {"name": "old", "namespace": "default", "labels": LABELS}


class Release:
    """Stands in for the API server's reads."""

    def __init__(self):
        pod = {"metadata": METADATA, "spec": {"containers": [{"name": "etcd"}]}}
        self.objects = {
            SERVICE: [{"metadata": METADATA, "spec": {"selector": SELECTOR}}],
            STATEFUL_SET: [{"metadata": METADATA, "spec": {"template": pod}}],
            POD: [{**pod, "status": {"conditions": [{"type": "Ready", "status": "True"}]}}],
            CRON_JOB: [{"metadata": METADATA}, {"metadata": {"name": "unrelated"}}],
            SECRET: [{"metadata": {"name": "record", "uid": "etcd-source", "labels": {"version": "1"}}}],
        }

    async def list_(self, kind, _namespace, type_, *_args, **_options):
        if kind not in self.objects:
            raise Forbidden(403, "Forbidden", "")
        return msgspec.convert(self.objects[kind], list[type_]), ""

    async def get_as(self, *_):
        objects = [("shop/charts/etcd", kind, "old") for kind in ("StatefulSet", "Secret", "HorizontalPodAutoscaler")]
        return SimpleNamespace(data=record_data("shop", *objects, ("shop", "Ingress", "a"), hooks=["old-pre-upgrade"]))

    async def observe(self, observed):
        return replace(observed, source_workload=await observe_source_workload(observed, Lookup(self)))


async def test_hook_and_secrets_block_and_other_objects_are_named():
    observed = await Release().observe(checking(auth={"rootPasswordSecret": {"name": "old"}}))
    assert {found.name: found.blocks for found in differences(observed) if "/" in found.name} == {
        "Job/old-pre-upgrade": True,
        "Secret/old": True,
        "CronJob/old": False,
        "HorizontalPodAutoscaler/old": False,
    }
    assert "etcd.preUpgradeJob.enabled" in differences(observed)[0].message


async def test_secrets_are_found_by_their_labels_without_a_record():
    release = Release()
    release.objects[SECRET] = [{"metadata": METADATA}]
    observed = await release.observe(checking(auth={"rootPasswordSecret": {"name": "old"}}))
    assert observed.source_workload.secrets == ("old",)


@pytest.mark.parametrize("kind", [POD, SECRET])
async def test_what_cannot_be_read_is_not_checked(kind):
    release = Release()
    del release.objects[kind]
    found = differences(await release.observe(checking()))
    assert "not checked" in str(found).lower()
    assert not any(difference.blocks for difference in found)


@pytest.mark.parametrize(
    ("host", "found"),
    [("old.default", True), ("old-0.old.default.svc.corp", True), ("old.other.svc", False), ("10.0.0.1", False)],
)
async def test_only_the_own_namespace_is_read(host, found):
    observed = await Release().observe(checking([], request={"endpoints": [f"http://{host}:2379"]}))
    assert bool(observed.source_workload.pod_specs) is found


async def test_source_is_a_risk_until_its_chart_is_removed():
    release = Release()
    completed = replace(
        cluster("abc", importFrom={"endpoints": [ENDPOINT]}), import_state=ImportState(stage="Completed")
    )

    async def risks():
        return {c.reason: c.message for c in analyze(await release.observe(completed)).conditions if c.type == "AtRisk"}

    assert "SourceStillServes" in await risks()
    release.objects[POD] = []
    release.objects[SERVICE][0]["spec"]["selector"] = pod_selector(completed)
    assert "from Service old to db-client, then disable the subchart etcd" in (await risks())["SourceStillInstalled"]
    release.objects[STATEFUL_SET] = []
    assert await risks() == {}


@pytest.mark.parametrize("restored", [{}, SELECTOR])
async def test_selector_that_an_upgrade_has_merged_is_a_risk(restored):
    release = Release()
    observed = importing("abc", learner="c")
    release.objects[SERVICE][0]["spec"]["selector"] = {**pod_selector(observed), **restored}
    reasons = [condition.reason for condition in analyze(await release.observe(observed)).conditions]
    assert ("SourceServiceBroken" in reasons) is bool(restored)
