"""No safety check waits for a health that only the waiting step can restore, and no restart strands its pod."""

import pytest

from common.cli.features.application import RESTARTED_AT
from common.keys import user_keys
from common.kube.errors import Forbidden
from common.kube.resource import SECRET
from common.testing.conformance.faults import BAD_SETTING, FaultyProcesses
from common.testing.conformance.scenario import open_scenario
from common.testing.conformance.suite import create_cluster
from common.testing.kubernetes.documents import at, condition_of, name_of
from common.testing.kubernetes.pods import data_of
from es_operator.cluster.calls import Flush
from tests.conformance.es.adapter import ElasticsearchAdapter
from tests.conformance.etcd.adapter import Etcd
from tests.conformance.prom.adapter import Prometheus
from tests.conformance.replicated.adapter import Cache

APPLICATIONS = [Etcd, ElasticsearchAdapter, Prometheus, Cache]


def condition(scenario, type_):
    found = condition_of(scenario.user.cluster, type_)
    return found.get("status"), found.get("reason")


def uids(scenario):
    return {pod.name: pod.uid for pod in scenario.adapter.members()}


@pytest.mark.parametrize("adapter", APPLICATIONS)
def test_a_cluster_whose_first_start_fails_hibernates_and_starts_after_the_fix(adapter):
    with open_scenario(adapter) as scenario:
        user = scenario.user
        FaultyProcesses.install(user)
        user.set("restart", BAD_SETTING)
        scenario.request("create")
        assert scenario.wait(600, lambda: any("CrashLoop" in str(pod.manifest) for pod in scenario.adapter.members()))
        user.set("hibernated", True)
        assert scenario.wait(100, lambda: condition(scenario, "Hibernated")[0] == "True")
        assert not scenario.adapter.members()
        scenario.request("restart")
        user.set("hibernated", None)
        scenario.finish()


def reject_restarted_pods(manifest):
    if manifest["kind"] == "Pod" and at(manifest, "metadata", "annotations", RESTARTED_AT):
        raise Forbidden(403, "Forbidden", 'violates PodSecurity "restricted:latest"')
    return manifest


@pytest.mark.parametrize("adapter", APPLICATIONS)
def test_a_rollout_keeps_the_pods_whose_replacements_would_be_rejected(adapter):
    with open_scenario(adapter) as scenario:
        create_cluster(scenario)
        before = uids(scenario)
        scenario.kubernetes.api.policies.append(reject_restarted_pods)
        scenario.request("restart")
        assert "violates PodSecurity" in scenario.forecasts.last.blocked.message
        scenario.wait(300)
        assert uids(scenario) == before
        assert condition(scenario, "ReconcileFailed") == ("True", "FailedCreate")
        assert "Pod Security level" in condition_of(scenario.user.cluster, "ReconcileFailed")["message"]
        assert scenario.adapter.read() is not None
        scenario.kubernetes.api.policies.clear()
        scenario.finish()
        assert set(uids(scenario).values()).isdisjoint(before.values())


def test_a_restart_that_is_held_back_is_not_prepared():
    with open_scenario(ElasticsearchAdapter) as scenario:
        create_cluster(scenario)
        scenario.kubernetes.api.policies.append(reject_restarted_pods)
        called = []
        scenario.manager.on_call.append(lambda key, call: called.append(type(call)))
        scenario.request("restart")
        scenario.wait(100)
        assert Flush not in called
        scenario.kubernetes.api.policies.clear()
        scenario.finish()
        assert Flush in called


def test_a_stateful_set_is_not_recreated_with_a_template_whose_pods_would_be_rejected():
    with open_scenario(Prometheus) as scenario:
        create_cluster(scenario)
        before = uids(scenario)
        scenario.kubernetes.api.policies.append(reject_restarted_pods)
        restart = {"annotations": {RESTARTED_AT: "now"}}
        scenario.user.edit({"spec": {"podMetadata": restart, "podManagementPolicy": "OrderedReady"}})
        blocked = scenario.forecasts.last.blocked
        scenario.wait(300)
        assert uids(scenario) == before
        assert condition(scenario, "ReconcileFailed") == ("True", "FailedCreate")
        assert "violates PodSecurity" in blocked.message
        scenario.kubernetes.api.policies.clear()
        scenario.finish()
        assert set(uids(scenario).values()).isdisjoint(before.values())


@pytest.mark.parametrize("denial", ['User "triad" cannot create resource "pods" in API group ""', "denied request"])
def test_a_dry_run_that_is_itself_denied_does_not_block_the_rollout_for_good(denial):
    with open_scenario(Cache) as scenario:
        api = scenario.kubernetes.api

        def deny_dry_runs(manifest):
            if manifest["kind"] == "Pod" and "controller-revision-hash" not in manifest["metadata"]["labels"]:
                raise Forbidden(403, "Forbidden", denial)
            return manifest

        scenario.user.edit({"spec": {"snapshots": None}})
        create_cluster(scenario)
        api.policies.append(deny_dry_runs)
        if denial == "denied request":
            scenario.user.annotate(user_keys.SKIP_POD_DRY_RUN, "true")
        scenario.request("restart")
        scenario.finish()


def test_etcd_comes_back_when_its_ca_and_all_certificates_are_replaced_at_once():
    with open_scenario(Etcd) as scenario:
        api = scenario.kubernetes.api
        create_cluster(scenario)
        scenario.request("close-window")
        before = uids(scenario)
        for secret in api.all(SECRET):
            if name_of(secret).endswith(("-ca", "-tls")):
                api.delete(SECRET, name_of(secret))
        assert scenario.wait(60, lambda: set(uids(scenario).values()).isdisjoint(before.values()))
        scenario.settle()
        assert scenario.adapter.acknowledged <= set(scenario.adapter.read())


@pytest.mark.parametrize("adapter", [Etcd, ElasticsearchAdapter, Cache])
def test_a_leaked_ca_is_replaced_while_the_window_is_closed(adapter):
    with open_scenario(adapter) as scenario:
        api = scenario.kubernetes.api
        create_cluster(scenario)
        scenario.request("close-window")
        secret = next(name_of(found) for found in api.all(SECRET) if name_of(found).endswith("-ca"))
        leaked = data_of(api, SECRET, secret)["tls.crt"]
        request = dict.fromkeys(("triad.dev/rotate-authority", "triad.dev/drop-former-authority"), "leak")
        scenario.user.edit({"metadata": {"annotations": request}})
        assert scenario.wait(1800, lambda: leaked not in data_of(api, SECRET, secret)["ca.crt"])
        scenario.settle()
        assert condition(scenario, "MaintenancePending")[0] != "True"
