"""Restore drills: the CronJob with its temporary node, and the status of the last drill."""

from __future__ import annotations

from typing import Any

import yaml

from common.control.plan import Delete
from common.features.backups.schedules.observation import (
    ObservedCronJob,
    ObservedDrill,
    ObservedDrills,
    ObservedSnapshots,
)
from es_operator.analyze import analyze
from es_operator.api.snapshots import SnapshotSummary
from es_operator.cluster.observation import Observation
from tests.support.es.observations import replaced, running, spec_of
from tests.unit.es_operator.backup.test_rules import arguments, cluster, condition, made, schedule

NAME = "c-es-drill-snapshot-hourly"


def drill(observed: Observation) -> dict[str, Any]:
    found: dict[str, Any] = made(analyze(observed), "CronJob")[NAME]
    return found


def test_drill_restores_the_newest_snapshot_into_a_node_of_the_same_version() -> None:
    observed = cluster(schedule(drill="@daily"))
    observed.hub.image_pull_secrets = ["ours"]
    found = drill(observed)
    assert found["spec"]["schedule"] == "@daily"
    args = arguments(found)
    assert args[:2] == ["es_operator", "restore"]
    assert {"--host=127.0.0.1", "--base-path=ns/c/u-1", "--client=s3-a1", "--path-style"} <= set(args)
    pod = found["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    assert pod["imagePullSecrets"] == [{"name": "ours"}]
    settings, node = pod["initContainers"]
    assert node["image"] == "docker.elastic.co/elasticsearch/elasticsearch:8.19.0"
    assert node["restartPolicy"] == "Always"
    read = yaml.safe_load(settings["env"][0]["value"])
    assert (read["discovery.type"], read["network.host"]) == ("single-node", "127.0.0.1"), "it joins no other node"


def test_drill_node_has_the_opensearch_settings() -> None:
    spec = spec_of(version="2.19.6", distribution="opensearch", snapshots=[schedule(drill="@daily")])
    here = cluster(schedule(drill="@daily"))
    observed = running(spec, keystore=here.keystore, s3_secrets=here.s3_secrets, snapshots=here.snapshots)
    node = drill(observed)["spec"]["jobTemplate"]["spec"]["template"]["spec"]["initContainers"][-1]
    assert {"name": "DISABLE_SECURITY_PLUGIN", "value": "true"} in node["env"]


def test_drill_volume_fits_all_data_and_is_short_lived() -> None:
    found = drill(cluster(schedule(drill="@daily")))["spec"]["jobTemplate"]["spec"]
    (data,) = (v for v in found["template"]["spec"]["volumes"] if v["name"] == "data")
    asked = data["ephemeral"]["volumeClaimTemplate"]["spec"]["resources"]["requests"]["storage"]
    assert int(asked) == 3 * 10 * 1024**3
    assert found["ttlSecondsAfterFinished"] <= 3600


def test_drill_cron_job_exists_only_while_requested() -> None:
    there = ObservedDrills(cron_jobs=(ObservedCronJob(NAME, "uid", "hourly"),))
    plan = analyze(cluster(schedule(), drills=there))
    assert NAME not in made(plan, "CronJob")
    assert [s.action.name for s in plan.steps if isinstance(s.action, Delete)] == [NAME]
    assert condition(cluster(schedule()), "DrillFailed") == ("", "", "")


def test_last_drill_is_reported_and_kept_in_the_status() -> None:
    observed = cluster(schedule(drill="@daily"))
    assert condition(observed, "DrillFailed")[:2] == ("Unknown", "NoneYet")
    failed = ObservedDrill(name="a", ended=100.0, reason="RestoreIncomplete", message="Restore is incomplete for books")
    good = ObservedDrill(name="b", ended=200.0, succeeded=True, key="20261218t020000z-hourly", note="Skipped .a")
    assert condition(replaced(observed, drills=ObservedDrills(ended=(failed,))), "DrillFailed")[:2] == (
        "True", "RestoreIncomplete",
    )  # fmt: skip
    both = replaced(observed, drills=ObservedDrills(ended=(good, failed)))
    assert condition(both, "DrillFailed")[:2] == ("False", "Restored")
    status = analyze(both).status["drill"]
    assert (status["key"], status["message"]) == (good.key, "Skipped .a")
    assert analyze(replaced(observed, drills=ObservedDrills(reported=status))).status["drill"] == status


def test_drill_of_a_new_cluster_waits_for_the_first_snapshot() -> None:
    observed = cluster(schedule(drill="@daily"))
    assert drill(observed)["spec"]["suspend"]
    taken = ObservedSnapshots(catalogue=(SnapshotSummary(key="first", time="2026-01-01T00:00:00Z"),))
    assert not drill(replaced(observed, snapshots=taken))["spec"]["suspend"]
