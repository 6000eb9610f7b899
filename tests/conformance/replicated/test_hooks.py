import json

from common import sdk
from common.kube.resource import JOB, NETWORK_POLICY, SECRET, SERVICE
from common.testing.kubernetes.documents import merged
from common.workload.manifests import encode_data
from tests.conformance.replicated.adapter import Cache, empty_namespace, running_cluster


class Compact(sdk.Call, frozen=True):
    pass


def first_version_objects(observed):
    if observed.spec.version == "1.0":
        service = {"selector": observed.selector, "ports": [{"port": 80}]}
        yield {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db-read"}, "spec": service}
        yield sdk.owned_object("cache-operator", observed.resource, NETWORK_POLICY, "db", {"spec": {"podSelector": {}}})


def credentials(name, spec):
    return {"password": sdk.Credential(f"{name}-login", "secret")}


def create_login(scenario):
    scenario.adapter.api.create({"metadata": {"name": "db-login"}, "data": encode_data({"secret": "hunter2"})}, SECRET)


def test_an_extra_object_is_deleted_once_no_pod_can_need_it():
    with running_cluster(objects=first_version_objects, object_kinds=(NETWORK_POLICY,)) as scenario:
        api = scenario.adapter.api
        api.create(merged(api.require(SERVICE, "db-read"), {"metadata": {"name": "copy"}}))
        scenario.request("close-window")
        scenario.request("upgrade")
        scenario.hold()
        assert api.get(SERVICE, "db-read") and api.get(NETWORK_POLICY, "db")
        scenario.finish()
        assert {one["metadata"]["name"] for one in api.all(SERVICE)} == {"db", "db-members", "copy"}
        assert api.all(NETWORK_POLICY) == []


def test_extra_ports_are_in_the_pods_and_both_services():
    with running_cluster(ports=lambda spec: {"metrics": 9100}) as scenario:
        assert {port["containerPort"] for port in scenario.adapter.members()[0].container["ports"]} == {1234, 9100}
        services = scenario.adapter.api.all(SERVICE)
        assert [[port["port"] for port in one["spec"]["ports"]] for one in services] == [[1234, 9100]] * 2


def test_a_missing_credential_is_named_and_a_job_gets_only_a_reference():
    with empty_namespace(credentials=credentials) as scenario:
        scenario.user.submit()
        scenario.hold()
        assert "key secret of Secret db-login does not exist" in scenario.adapter.condition("Ready")["message"]
        create_login(scenario)
        request = {"clusterName": "db", "destination": {"bucket": "backups"}}
        scenario.user.run(scenario.adapter.application.snapshot, request)
        scenario.finish()
        job = json.dumps(scenario.adapter.api.all(JOB))
        assert '"secretName": "db-login"' in job and "hunter2" not in job


def reject_login(connection):
    raise RuntimeError(f"version {connection.spec.version} rejects {connection.credentials['password']}")


def test_a_failed_call_keeps_its_text_without_the_credentials(monkeypatch):
    async def act(self, call, connections):
        reject_login(connections["db-0"])

    def compact(observed):
        return None if observed.blocker else sdk.proceed("Compacting", "Compacting", Compact())

    monkeypatch.setattr(Cache, "_act", act)
    with empty_namespace(credentials=credentials, rules=(compact,)) as scenario:
        create_login(scenario)
        scenario.user.submit()
        assert scenario.wait(600, lambda: scenario.adapter.condition("ReconcileFailed"))
        assert "RuntimeError: version 1.0 rejects ***" in scenario.adapter.condition("ReconcileFailed")["message"]


def test_a_failed_probe_keeps_its_text_although_the_pod_is_not_ready(monkeypatch):
    async def probe(self, connection):
        reject_login(connection)

    monkeypatch.setattr(Cache, "_probe", probe)
    with empty_namespace(credentials=credentials) as scenario:
        scenario.adapter.is_ready = lambda pod: False
        create_login(scenario)
        scenario.user.submit()
        scenario.hold()
        assert "does not answer: version 1.0 rejects ***" in scenario.adapter.condition("Ready")["message"]


def test_the_hooks_get_no_invalid_spec_while_the_cluster_is_paused():
    def validate(spec):
        if spec.version == "1.9":
            raise sdk.Refused("InvalidSpec", "There is no member 9")

    def leader(observed):
        return observed.members[int(observed.spec.version[-1])].name

    with running_cluster(validate=validate, leader=leader) as scenario:
        scenario.request("pause")
        scenario.user.set("version", "1.9", plan=False)
        scenario.hold()
        assert scenario.adapter.condition("Accepted")["reason"] == "InvalidSpec"
        assert scenario.adapter.condition("Progressing")["reason"] == "Paused"
        assert scenario.user.cluster["status"]["leader"] == "db-0"
