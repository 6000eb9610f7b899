"""What the pods of a rehearsal, a drill and a restored copy can reach, and whose credentials they have."""

from base64 import b64encode
from pathlib import Path

import pytest
import yaml

from common.kube.errors import Forbidden
from common.kube.resource import CRON_JOB, NETWORK_POLICY, POD, SECRET, SERVICE, STATEFUL_SET
from common.testing.kubernetes.documents import condition_of, name_of
from etcd_operator.api import v1_restore
from tests.conformance.etcd.jobs import BUCKET
from tests.conformance.etcd.members import NAME
from tests.conformance.rehearsal.stage import CHECK, CLUSTER
from tests.support.network_policies import Peer, admits, reaches

INSTANCE = "app.kubernetes.io/instance"
OUTSIDE = Peer(address="203.0.113.7")
METADATA = Peer(address="169.254.169.254")
STRANGER = Peer({"app": "stranger"})
CLIENT = Peer({"app": "shop"})
OPERATOR = Peer({"app.kubernetes.io/name": "etcd-operator"}, "operators")
DRILL = f"{NAME}-drill-snapshot-often"
REGISTER = {"name": "register", "image": "register:1", "envFrom": [{"secretRef": {"name": "keys"}}]}
PRODUCTION = {"serviceAccountName": "production", "automountServiceAccountToken": True, "initContainers": [REGISTER]}
ONLY_SHOP = {
    "podSelector": {"matchLabels": {INSTANCE: NAME}},
    "policyTypes": ["Ingress", "Egress"],
    "ingress": [{"from": [{"podSelector": {"matchLabels": CLIENT.labels}}]}],
}
SHIPPED = Path(__file__).parents[3] / "deploy/network-policies/applications.yaml"


def policies(stage):
    return stage.api.all(NETWORK_POLICY)


def pod(stage, name):
    return stage.api.get(POD, name)


def labels(stage, name):
    return pod(stage, name)["metadata"]["labels"]


def condition(stage, type_, cluster=NAME):
    return condition_of(stage.api.get(CLUSTER, cluster), type_)


def settle(stage, patch):
    stage.edit_original(patch)
    generation = stage.api.get(CLUSTER, NAME)["metadata"]["generation"]
    expected = {"status": "True", "observedGeneration": generation}
    stage.wait(lambda: expected.items() <= condition(stage, "Ready").items())


def schedule(stage, *, keys=True, **fields):
    if keys and stage.api.get(SECRET, "keys") is None:
        data = dict.fromkeys(("access-key", "secret-key"), b64encode(b"value").decode())
        stage.api.create({"metadata": {"name": "keys"}, "data": data}, SECRET)
    destination = {"bucket": BUCKET, **({"secretName": "keys"} if keys else {}), **fields.pop("destination", {})}
    return {"snapshots": [{**stage.spec["snapshots"][0], "destination": destination, **fields}]}


def deny_policies(stage):
    def deny(manifest):
        if manifest["kind"] == NETWORK_POLICY.kind:
            raise Forbidden(403, "Forbidden", 'networkpolicies is forbidden: cannot patch resource "networkpolicies"')
        return manifest

    stage.api.policies.append(deny)
    return lambda: stage.api.policies.remove(deny)


def test_a_rehearsal_reaches_only_what_it_needs(stage, monkeypatch):
    monkeypatch.setenv("POD_NAMESPACE", OPERATOR.namespace)
    settle(stage, schedule(stage))
    stage.rehearse(check=CHECK)
    stage.wait(lambda: stage.checks)
    found = policies(stage)
    member = labels(stage, f"{stage.copy}-0")
    check = stage.checks[0].labels
    original = labels(stage, f"{NAME}-0")

    assert reaches(found, member, OUTSIDE, 443)
    assert not reaches(found, check, OUTSIDE, 443)
    assert reaches(found, check, Peer(member), 2379)
    assert admits(found, member, Peer(check), 2379)
    assert admits(found, member, OPERATOR, 2379)
    for isolated in (member, check):
        assert reaches(found, isolated, OUTSIDE, 53)
        assert not reaches(found, isolated, Peer(original), 2379)
        assert not reaches(found, isolated, OUTSIDE, 5432)
        assert not any(reaches(found, isolated, METADATA, port) for port in (80, 443))
        assert not any(admits(found, isolated, peer, 2379) for peer in (STRANGER, Peer(OPERATOR.labels, "tenant")))
    assert admits(found, original, STRANGER, 2379)
    assert reaches(found, original, OUTSIDE, 5432)
    assert stage.result() == "Rehearsed"
    (report,) = (line for line in stage.status["unchecked"] if "enforces NetworkPolicies is not checked" in line)
    assert "port 443 of any address that is not link-local" in report


def test_the_policies_come_before_the_first_pod_and_go_after_the_last(stage):
    stage.rehearse(check=CHECK)
    assert stage.result() == "Rehearsed"
    changes = (c for c in stage.changes if c.resource in (POD, NETWORK_POLICY) and stage.copy in name_of(c.object))
    kinds = [change.resource for change in changes]
    assert kinds[:2] == kinds[-2:] == [NETWORK_POLICY, NETWORK_POLICY]


def test_a_store_in_the_cluster_is_the_only_address(stage):
    stage.create(SERVICE, "store", {"selector": {"app": "store"}, "ports": [{"port": 80, "targetPort": 9000}]})
    settle(stage, schedule(stage, destination={"endpoint": "http://store"}))
    stage.rehearse()
    stage.reach("Applying")
    member = labels(stage, f"{stage.copy}-0")
    store = Peer({"app": "store"}, pod(stage, f"{NAME}-0")["metadata"]["namespace"])
    assert reaches(policies(stage), member, store, 9000)
    assert not any(reaches(policies(stage), member, OUTSIDE, port) for port in (80, 443, 9000))


def test_the_shipped_policies_open_nothing_for_a_copy(stage):
    for shipped in yaml.safe_load_all(SHIPPED.read_text()):
        stage.create(NETWORK_POLICY, name_of(shipped), shipped["spec"])
    stage.rehearse()
    stage.reach("Applying")
    member = labels(stage, f"{stage.copy}-0")
    assert reaches(policies(stage), member, OUTSIDE, 443)
    assert not reaches(policies(stage), member, Peer(labels(stage, f"{NAME}-0")), 2379)
    assert not reaches(policies(stage), member, METADATA, 80)
    assert not [line for line in stage.status["unchecked"] if "also selects" in line]


def test_a_policy_that_opens_more_is_named(stage):
    stage.create(NETWORK_POLICY, "open", {"podSelector": {}, "policyTypes": ["Egress"], "egress": [{}]})
    stage.create(NETWORK_POLICY, "closed", {"podSelector": {}, "policyTypes": ["Ingress"]})
    stage.rehearse()
    stage.reach("Applying")
    named = [line for line in stage.status["unchecked"] if "also selects" in line]
    assert named == ["NetworkPolicy open also selects a pod of the rehearsal, and may allow more egress"]


def test_the_users_containers_do_not_get_the_credentials_of_the_original(stage):
    pull_secrets = [{"name": "of-the-account"}]

    def add_pull_secrets(manifest):
        if manifest["kind"] == POD.kind and manifest["spec"].get("serviceAccountName") == "production":
            return {**manifest, "spec": {**manifest["spec"], "imagePullSecrets": pull_secrets}}
        return manifest

    stage.api.policies.append(add_pull_secrets)
    settle(stage, {**schedule(stage), "podTemplate": {"spec": PRODUCTION}})
    stage.rehearse(check=CHECK)
    assert stage.result() == "Rehearsed"
    pods = [c.object["spec"] for c in stage.changes if c.resource == POD and stage.copy in name_of(c.object)]
    assert {(spec.get("serviceAccountName"), spec["automountServiceAccountToken"]) for spec in pods} == {(None, False)}
    assert all(spec["imagePullSecrets"] == pull_secrets for spec in pods)
    registering = [one for spec in pods for one in spec.get("initContainers", ()) if one["name"] == "register"]
    assert registering
    assert not any(container.get("envFrom") for container in registering)


def test_a_backup_that_needs_the_identity_keeps_it_from_the_users_containers(stage):
    settle(stage, {"podTemplate": {"spec": {**PRODUCTION, "initContainers": [{"name": "register", "image": "a"}]}}})
    stage.rehearse(check=CHECK)
    stage.wait(lambda: stage.checks)
    member = pod(stage, f"{stage.copy}-0")
    assert member["spec"]["serviceAccountName"] == "production"
    assert "register" not in [container["name"] for container in member["spec"].get("initContainers", ())]
    assert reaches(policies(stage), member["metadata"]["labels"], METADATA, 80)
    assert "serviceAccountName" not in stage.checks[0].manifest["spec"]
    assert not reaches(policies(stage), stage.checks[0].labels, METADATA, 80)


def test_no_rehearsal_starts_without_the_permission_to_isolate_it(stage):
    deny_policies(stage)
    stage.rehearse()
    assert stage.result() == "CopyNotIsolated"
    assert "get, list, create, patch and delete on networkpolicies" in stage.status["message"]


def test_a_rehearsal_ends_when_its_policy_is_deleted(stage):
    stage.rehearse()
    stage.reach("Applying")
    stage.api.delete(NETWORK_POLICY, stage.copy)
    assert stage.result() == "RehearsalInterrupted"


def drill_labels(stage):
    return stage.api.get(CRON_JOB, DRILL)["spec"]["jobTemplate"]["spec"]["template"]["metadata"]["labels"]


def test_a_drill_has_its_policy_for_as_long_as_it_exists(stage):
    settle(stage, schedule(stage, drill="@yearly"))
    created = [c.resource for c in stage.changes if c.old is None and name_of(c.object) == DRILL]
    assert created == [NETWORK_POLICY, CRON_JOB]
    drill = drill_labels(stage)
    original = labels(stage, f"{NAME}-0")
    assert reaches(policies(stage), drill, OUTSIDE, 443)
    assert not reaches(policies(stage), drill, Peer(original), 2379)
    assert not reaches(policies(stage), drill, METADATA, 80)
    assert not admits(policies(stage), drill, STRANGER, 2379)
    assert admits(policies(stage), original, STRANGER, 2379)
    assert condition(stage, "NetworkIsolated")["reason"] == "EnforcementNotVerified"

    stage.api.delete(NETWORK_POLICY, DRILL)
    stage.wait(lambda: policies(stage), seconds=120)
    settle(stage, schedule(stage, drill=None))
    assert not policies(stage)
    assert not condition(stage, "NetworkIsolated")


def test_a_cluster_with_a_drill_is_managed_without_the_permission(stage):
    grant = deny_policies(stage)
    settle(stage, {**schedule(stage, drill="@yearly"), "size": 3})
    assert stage.api.get(CRON_JOB, DRILL)
    isolated = condition(stage, "NetworkIsolated")
    assert (isolated["status"], isolated["reason"]) == ("False", "NetworkPolicyDenied")
    assert "get, list, create, patch and delete on networkpolicies" in isolated["message"]

    grant()
    stage.wait(lambda: condition(stage, "NetworkIsolated")["status"] == "Unknown", seconds=120)
    assert not reaches(policies(stage), drill_labels(stage), OUTSIDE, 5432)


def restore_a_copy(stage):
    template = {key: value for key, value in stage.spec.items() if key != "snapshots"}
    spec = {"clusterName": "other", "source": {"snapshotName": "backup"}, "template": template}
    stage.create(v1_restore.KIND.resource, "into", spec, annotations={"triad.dev/copy-of": NAME})


def await_copy(stage):
    stage.wait(lambda: stage.api.get(CLUSTER, "other") and condition(stage, "Ready", "other").get("status") == "True")


def test_a_restored_copy_gets_the_rules_of_its_original(stage):
    stage.create(NETWORK_POLICY, "only-shop", ONLY_SHOP)
    restore_a_copy(stage)
    await_copy(stage)
    created = [c.resource for c in stage.changes if c.old is None and name_of(c.object).startswith("other")]
    assert created.index(NETWORK_POLICY) < created.index(STATEFUL_SET)
    member = labels(stage, "other-0")
    assert not admits(policies(stage), member, STRANGER, 2379)
    assert admits(policies(stage), member, CLIENT, 2379)
    assert admits(policies(stage), member, Peer(member), 2380)
    stage.wait(lambda: not reaches(policies(stage), member, OUTSIDE, 443), seconds=120)
    assert "only-shop" in condition(stage, "NetworkIsolated", "other")["message"]

    stage.api.delete(CLUSTER, NAME)
    stage.api.delete(NETWORK_POLICY, "only-shop")
    stage.wait(lambda: not condition(stage, "NetworkIsolated", "other"), seconds=120)
    assert not admits(policies(stage), member, STRANGER, 2379)


@pytest.mark.parametrize("is_protected", [True, False])
def test_without_the_permission_only_a_copy_that_needs_no_policy_starts(stage, is_protected):
    if is_protected:
        stage.create(NETWORK_POLICY, "only-shop", ONLY_SHOP)
    grant = deny_policies(stage)
    restore_a_copy(stage)
    if is_protected:
        stage.wait(lambda: stage.api.get(CLUSTER, "other") and condition(stage, "ReconcileFailed", "other"))
        assert "networkpolicies" in condition(stage, "ReconcileFailed", "other")["message"]
        assert stage.api.get(STATEFUL_SET, "other") is None
        grant()
    await_copy(stage)
    assert len(policies(stage)) == (2 if is_protected else 0)
