"""Where a copy gets its data, and who manages it."""

import pytest

from prom_operator.api import v1_snapshot
from prom_operator.api.shared import LabelSelector, SelectorRequirement
from prom_operator.rehearsal.observe import current_spec, restored
from prom_operator.scope import why_unmanaged
from prom_operator.settings import CONTROLLER_ID, KindSettings, Settings
from tests.support.prom.deployed import Deployed
from tests.support.prom.observations import NAMESPACE, resource
from tests.support.prom.rehearsal import PART, Rehearsed, snapshot


def test_the_newest_snapshot_of_the_original_decides():
    other = snapshot("other", "2026-03-01T00:00:00Z", prometheusName="q")
    assert Rehearsed(snapshot("manual", "2026-02-01T00:00:00Z"), other).source().snapshot_name == "manual"


def test_there_is_no_backup_without_a_snapshot_or_a_pvc():
    cluster = Rehearsed()
    cluster.world.custom[v1_snapshot.KIND.key].discard(NAMESPACE, "nightly")
    assert cluster.source().code == "NoBackup"
    assert "volumeClaimTemplate" in Rehearsed(storage=None).source().message


def test_the_current_spec_names_the_running_version():
    cluster = Deployed(version="v2.53.3")
    cluster.edit(version="")
    assert current_spec(cluster.world.resource(cluster.key), cluster.world)["version"] == "v2.53.3"


@pytest.mark.parametrize(("phase", "reason"), [("Failed", "RestoreFailed"), ("Succeeded", "NoBackup")])
def test_a_restore_without_samples_fails_the_rehearsal(phase, reason):
    cluster = Rehearsed()
    cluster.restore(phase=phase)
    assert restored(cluster.server(), cluster.world).code == reason


def test_an_empty_shard_is_reported():
    cluster = Rehearsed(shards=2)
    cluster.restore(phase="Succeeded", parts=[PART], keys=["k"])
    assert restored(cluster.server(), cluster.world).unchecked == ("Shard 1 has no snapshot, and starts empty",)


@pytest.mark.parametrize("controller_id", ["", "triad"])
def test_only_the_operator_of_the_original_manages_the_copy(controller_id):
    cluster = Rehearsed()
    cluster.put(resource("Prometheus", "p", cluster.spec, team="a", release="stack"))
    selector = LabelSelector(match_expressions=(SelectorRequirement("team", "In", ("a",)),))
    cluster.world.settings = Settings(controller_id=controller_id, prometheus=KindSettings(selector=selector))
    cluster.copy()
    copy = cluster.server()
    assert why_unmanaged(copy, cluster.world) == ""
    assert copy.metadata.labels == {"team": "a"}
    assert copy.metadata.annotations[CONTROLLER_ID] not in ("", controller_id)
    cluster.world.settings = Settings(controller_id="other")
    assert why_unmanaged(copy, cluster.world)
