"""Whether an OpenSearch cluster without spec.tls.mode gets TLS and users."""

import json

import pytest
import yaml
from msgspec.structs import replace

from common.control.commands.cli import main
from common.control.operator import World
from common.features.backups.formats.listing import COMPLETE, StoredSnapshot
from common.features.backups.lineage.model import Inventory
from common.features.backups.programs.list_program import search_result
from common.features.backups.recovery.search import SearchJob
from es_operator.backup.observe import observe_backup_search
from es_operator.cluster.observe import current_tls_config
from es_operator.operator import OPERATOR
from tests.support.es.observations import new, replaced, resource, spec_of

DISABLED = {"tls": {"mode": "Disabled"}}
SCHEDULE = {"name": "hourly", "schedule": "@hourly", "destination": {"bucket": "backups"}}


def opensearch(**fields):
    return spec_of(version="2.19.4", distribution="opensearch", **fields)


@pytest.fixture
def plan(tmp_path, capsys):
    """Return the objects that `plan` applies, by kind."""

    def run(spec, *existing):
        kind = {"apiVersion": "data.triad.dev/v1", "kind": "ElasticsearchCluster"}
        cluster = kind | {"metadata": {"name": "c", "namespace": "ns"}, "spec": spec}
        (tmp_path / "input").write_text(yaml.safe_dump_all([cluster, *existing]))
        assert main(OPERATOR, ["plan", "-f", str(tmp_path / "input"), "-o", "json"]) == 0
        steps = json.loads(capsys.readouterr().out)["steps"]
        return {step["object"]["kind"]: step["object"] for step in steps if step["action"] == "apply"}

    return run


def is_secured(objects):
    (node,) = objects["StatefulSet"]["spec"]["template"]["spec"]["containers"]
    return "DISABLE_SECURITY_PLUGIN" not in {variable["name"] for variable in node["env"]}


def retained_pvc(objects):
    (template,) = objects["StatefulSet"]["spec"]["volumeClaimTemplates"]
    return template | {"metadata": template["metadata"] | {"name": "data-c-es-all-0", "namespace": "ns"}}


def test_new_cluster_is_secured_unless_it_opts_out(plan):
    assert is_secured(plan(opensearch()))
    assert not is_secured(plan(opensearch(**DISABLED)))


@pytest.mark.parametrize("survivor", ["ConfigMap", "StatefulSet", "PVC"])
@pytest.mark.parametrize("fields", [{}, DISABLED], ids=["secured", "plain"])
def test_cluster_keeps_its_pods_whichever_object_survives(plan, fields, survivor):
    before = plan(opensearch(**fields))
    after = plan(opensearch(), retained_pvc(before) if survivor == "PVC" else before[survivor])
    if survivor == "StatefulSet":
        assert "StatefulSet" not in after
    else:
        assert after["StatefulSet"]["spec"]["template"] == before["StatefulSet"]["spec"]["template"]


def test_retained_secret_shows_that_unmarked_volumes_had_tls(plan):
    pvc = retained_pvc(plan(opensearch(**DISABLED)))
    users = {"apiVersion": "v1", "kind": "Secret", "metadata": pvc["metadata"] | {"name": "c-es-users"}}
    assert is_secured(plan(opensearch(), pvc, users))


@pytest.mark.parametrize("fields", [{"tls": {"mode": "Own"}}, {"auth": {}}])
def test_recreation_can_secure_plain_volumes(plan, fields):
    assert is_secured(plan(opensearch(**fields), retained_pvc(plan(opensearch(**DISABLED)))))


@pytest.mark.parametrize(
    ("fields", "anonymous_access", "secured"),
    [
        ({"restoreFrom": {"optional": True}}, True, False),
        ({"restoreFrom": {"optional": True}}, False, True),
        ({"restoreFrom": {"optional": True}, "tls": {"mode": "Own"}}, True, True),
        ({}, True, True),
    ],
    ids=["lost without TLS", "lost with TLS", "explicit mode", "no restore"],
)
def test_recovery_serves_the_clients_of_the_lost_cluster(fields, anonymous_access, secured):
    spec = opensearch(snapshots=[SCHEDULE], **fields)
    observed = new(spec)
    world = World(OPERATOR.kinds, OPERATOR.watches, clock=lambda: observed.now)
    lost = StoredSnapshot(name="a", prefix="ns/c/lost", time="2020-01-01T00:00:00Z", state=COMPLETE, owner_uid="lost")
    result = search_result(Inventory(backups=(replace(lost, anonymous_access=anonymous_access),)), "ns/c")
    search = observe_backup_search(observed.key, resource(spec), observed.hub, world)
    search = replace(search, jobs=dict.fromkeys(search.locations, SearchJob(uid="job", ended=1.0, result=result)))
    assert current_tls_config(replaced(observed, backup_search=search), world).secured is secured
