"""`triad why` takes every served kind, and each command shows a failed configuration object."""

import dataclasses
from types import SimpleNamespace

import pytest
from click.testing import CliRunner

from common.cli import applications as registry
from common.cli.api import Api
from common.cli.doctor.health import check_auxiliary
from common.cli.doctor.survey import Survey
from common.cli.errors import CommandError
from common.cli.main import triad
from common.cli.session import Session
from common.cli.status.explain import find_resource
from common.kube.errors import Forbidden
from common.kube.resource import NAMESPACE, Resource
from common.resources.crd import build_crds
from common.testing.kubernetes.transport import ACCESS
from deploy.examples import tier_operator
from es_operator.cli import APPLICATION as ELASTICSEARCH
from tests.support.cli import samples
from tests.support.sample_application import CACHE

CONFIGS = "elasticsearchconfigs.data.triad.dev"
CLUSTERS = "elasticsearchclusters.data.triad.dev"


def tier_kind(name, **fields):
    resource = Resource("sample.triad.dev", "v1", name, f"{name.lower()}s")
    return dataclasses.replace(tier_operator.TIER, resource=resource, singular=name.lower(), **fields)


TIERS = dataclasses.replace(
    tier_operator.OPERATOR,
    kinds=(tier_operator.TIER, tier_kind("Quota", auxiliary=True, short_names=("qt",))),
    dependents=(tier_kind("Hint"),),
)


@pytest.fixture(autouse=True)
def registered_applications(monkeypatch):
    targets = {"cache": CACHE, "tiering": TIERS}
    added = [SimpleNamespace(name=name, module=__name__, load=lambda t=target: t) for name, target in targets.items()]
    entry_points = [*registry._entry_points(), *added]
    monkeypatch.setattr(registry, "_entry_points", lambda: entry_points)
    registry.applications.cache_clear()
    yield
    registry.applications.cache_clear()


class StoredApi(Api):
    """Has these objects in the namespace shop, by the name of their CRD. The kinds in `hidden` may not be listed."""

    def __init__(self, objects, hidden=()):
        super().__init__(ACCESS, None)
        self._objects = objects
        self._hidden = hidden

    def served(self, resource):
        return {resource.plural}

    def get(self, resource, namespace, name):
        if resource == NAMESPACE:
            return {"metadata": {"name": name}}
        return next((found for found in self.list_(resource, namespace) if found["metadata"]["name"] == name), None)

    def list_(self, resource, namespace, labels="", fields=""):
        if resource.qualified_name in self._hidden:
            raise Forbidden(403, "Forbidden", "")
        return self._objects.get(resource.qualified_name, [])


def stored(name, spec, *conditions):
    metadata = {"name": name, "namespace": "shop", "uid": name, "generation": 1, "creationTimestamp": samples.CREATED}
    status = {"observedGeneration": 1, "conditions": list(map(samples.condition, conditions))}
    return {"metadata": metadata, "spec": spec, "status": status}


def run(api, *arguments, code=0):
    session = Session()
    session.api = api
    result = CliRunner().invoke(triad, [*arguments, "-n", "shop"], obj=session, catch_exceptions=False)
    assert result.exit_code == code, result.output
    return " ".join(result.output.split())


def served_crds():
    operators = [application.operator() for application in registry.applications()]
    return [crd for operator in operators for crd in build_crds((*operator.kinds, *operator.dependents))]


def test_every_name_of_every_served_kind_is_found():
    crds = served_crds()
    assert {CONFIGS, "clusters.etcd.coreos.com", "cachesnapshots.sample.triad.dev"} < {
        crd["metadata"]["name"] for crd in crds
    }
    for crd in crds:
        qualified = crd["metadata"]["name"]
        names = crd["spec"]["names"]
        api = StoredApi({qualified: [stored("one", {})]})
        for prefix in (qualified, names["kind"], names["singular"], names["plural"], *names.get("shortNames", ())):
            assert find_resource(api, "shop", f"{prefix}/one").kind.resource.qualified_name == qualified


def test_every_reconciled_kind_explains_its_rejection():
    for application in registry.applications():
        for resource in (kind.resource for kind in application.operator().kinds):
            rejected = stored("one", {}, "Accepted=False InvalidSpec spec.size is too large")
            shown = run(StoredApi({resource.qualified_name: [rejected]}), "why", f"{resource.qualified_name}/one")
            assert "Rejected Blocked by InvalidSpec Message: spec.size is too large" in shown


def test_kinds_of_a_registered_application_get_no_false_alarm():
    quota = stored("one", {}, "Accepted=True Valid")
    api = StoredApi({"quotas.sample.triad.dev": [quota], "hints.sample.triad.dev": [stored("one", {})]})
    assert run(api, "why", "qt/one") == "quota/one is Ready. Nothing blocks it."
    assert "Effect not checked" in run(api, "why", "hint/one")


def test_warning_of_a_ready_cluster_is_shown_with_its_remedy():
    cluster = samples.sample("etcd", "AtRisk=True PVCTerminating PVC data-db-0 is being deleted").object
    shown = run(StoredApi({"etcdclusters.data.triad.dev": [cluster]}, hidden=["pods"]), "why", "etcd/db")
    assert "Ready Warning: PVCTerminating Message: PVC data-db-0 is being deleted Remedy: Do not delete" in shown
    assert "docs/emergencies/pvc-terminating.md" in shown


def test_error_for_an_unknown_kind_names_all_kinds():
    with pytest.raises(CommandError, match=r"Unknown kind 'pod'.*etcdsnapshot.*esconfig.*servicemonitor"):
        find_resource(StoredApi({}), "shop", "pod/one")


def failure(reason):
    message = "spec.ingestPipelines[p]: No processor type exists with name [nosuch]"
    types = ("Synced=False", "Degraded=True", "Ready=False", "Stalled=True")
    return [f"{type_} {reason} {message}" for type_ in types]


WAITING = ("Progressing=True ClusterNotReady Cluster db is hibernated", "Ready=False ClusterNotReady")


def search(*conditions, hidden=()):
    configs = [
        stored("broken", {"clusterName": "db"}, *failure("ItemRejected")),
        stored("working", {"clusterName": "db"}, "Ready=True Settled"),
        stored("waiting", {"clusterName": "db"}, *WAITING),
        stored("foreign", {"clusterName": "other"}, *failure("NameTaken")),
    ]
    return StoredApi({CLUSTERS: [samples.sample("es", *conditions).object], CONFIGS: configs}, hidden)


def test_failed_configuration_is_explained_with_its_own_remedy():
    assert "Blocked by ItemRejected Message: spec.ingestPipelines[p]" in run(search(), "why", "esconfig/broken")
    assert "Rename the item" in run(search(), "why", "esconfig/foreign")


def test_cluster_names_its_own_configurations():
    status = run(search(), "status", "es/db")
    assert "esconfig/broken Degraded ItemRejected esconfig/working Ready - esconfig/waiting Progressing" in status
    why = run(search(), "why", "es/db")
    assert "Configuration failed with ItemRejected Message: spec.ingestPipelines[p]" in why
    assert "triad why -n shop esconfig/broken" in why
    assert ("foreign" in status, why.count("Configuration failed")) == (False, 1)


@pytest.mark.parametrize("command", ["status", "why"])
def test_cluster_says_that_its_configurations_may_not_be_listed(command):
    assert f"You may not list {CONFIGS} in namespace shop" in run(search(hidden=[CONFIGS]), command, "es/db")


def doctor(api, reference=""):
    findings = check_auxiliary(Survey(api, "shop", reference), ELASTICSEARCH, *ELASTICSEARCH.configurations)
    return {finding.message.split()[0].removeprefix("esconfig/"): finding.result for finding in findings}


def test_doctor_lists_the_configurations():
    assert doctor(search()) == {"broken": "failed", "working": "ok", "waiting": "warning", "foreign": "failed"}
    assert "foreign" not in doctor(search(), "es/db")
    assert doctor(search("Hibernated=True Hibernated", "Available=False Hibernated"))["waiting"] == "ok"


def test_kind_that_a_registered_application_only_watches_is_planned(tmp_path):
    file = tmp_path / "hint.yaml"
    file.write_text("{apiVersion: sample.triad.dev/v1, kind: Hint, metadata: {name: one}, spec: {priority: 1}}")
    assert "Hint shop/one will be created" in run(StoredApi({}), "plan", "--offline", "-f", str(file))
