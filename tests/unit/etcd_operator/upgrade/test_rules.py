"""Minor version upgrades and downgrades: their preconditions, the order of members, and rollback."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest
from msgspec.structs import replace

from common.sdk import Key
from etcd_operator.analyze import analyze
from etcd_operator.api import coreos_v1beta1, coreos_v1beta2, v1
from etcd_operator.cluster.observation import Observation
from etcd_operator.cluster.state import decode_record
from etcd_operator.membership.observation import Alarm, ClusterProtocol
from tests.support.etcd.observations import applied, cluster, next_actions, reasons

UP: dict[str, Any] = {"made": "3.5.35", "version": "3.6.16"}
DOWN: dict[str, Any] = {"made": "3.6.16", "version": "3.5.35"}


def image(observed: Observation) -> str:
    template = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
    return str(template["containers"][0]["image"]).rpartition(":v")[2]


def message_of(observed: Observation, code: str) -> str:
    return next(r.message for r in analyze(observed).reasons if r.code == code)


def condition(observed: Observation, type_: str) -> tuple[str, str]:
    found = next(c for c in analyze(observed).conditions if c.type == type_)
    return found.status, found.reason


def test_healthy_cluster_gets_the_next_minor() -> None:
    assert image(cluster(**UP)) == "3.6.16"


def test_first_upgrade_event_says_that_no_snapshot_was_taken() -> None:
    plan = analyze(cluster(**UP))
    whys = [s.why for s in plan.steps if "Updating the members from 3.5.35 to 3.6.16" in s.why]
    assert whys
    assert "no snapshot was taken first" in whys[0]


@pytest.mark.parametrize(
    ("trouble", "whom"),
    [
        ({"down": "b"}, "db-1 is not responding"),
        ({"behind": "c"}, "db-2 has not caught up"),
        ({"unready": "c"}, "db-2 is not ready"),
        ({"outdated": "c", "unready": "c"}, "db-2 is not ready"),
        ({"learner": "c"}, "db-2 is still joining"),
        ({"size": 5}, "scaling is in progress"),
        ({"runs": {"b": "3.5.30"}}, "the members run 3.5.30 and 3.5.35"),
        ({"spoken": "3.4"}, "cluster version is not yet 3.5"),
    ],
)
def test_upgrade_waits_and_names_the_blocker(trouble: dict[str, Any], whom: str) -> None:
    observed = cluster("abc", **{**UP, **trouble})
    assert image(observed) == "3.5.35"
    assert whom in message_of(observed, "UpgradeWaits")


def test_upgrade_waits_for_an_alarm_to_be_cleared() -> None:
    observed = msgspec.structs.replace(cluster(**UP), alarms=(Alarm(0x101, "NOSPACE"),))
    assert image(observed) == "3.5.35"
    assert "NOSPACE" in message_of(observed, "UpgradeWaits")


def test_lost_member_is_replaced_while_an_upgrade_waits() -> None:
    assert next_actions(cluster(lost="b", **UP)) == ["RemoveMember db-1"]


@pytest.mark.parametrize(
    ("made", "version", "way"),
    [
        ("3.5.21", "3.6.16", "3.5.21 -> 3.5.35 -> 3.6.16"),
        ("3.6.8", "3.7.3", "3.6.8 -> 3.6.16 -> 3.7.3"),
        ("3.4.23", "3.7.3", "3.4.23 -> 3.5.35 -> 3.6.16 -> 3.7.3"),
        ("3.7.3", "3.5.35", "3.7.3 -> 3.6.16 -> 3.5.35"),
    ],
)
def test_refused_upgrade_keeps_the_image_and_names_the_path(made: str, version: str, way: str) -> None:
    observed = cluster(made=made, version=version)
    assert image(observed) == made
    assert next_actions(observed) == []
    assert way in message_of(observed, "UpgradeRefused")
    assert condition(observed, "Degraded") == ("True", "UpgradeRefused")


def test_3_5_refuses_members_of_3_4_while_authentication_is_on() -> None:
    observed = cluster(made="3.4.23", version="3.5.35", authenticates=True)
    assert image(observed) == "3.4.23"
    assert "etcdctl auth disable" in message_of(observed, "UpgradeRefused")
    ours = cluster(made="3.4.23", version="3.5.35", authenticates=True, auth={})
    assert "spec.auth.enabled: false" in message_of(ours, "UpgradeRefused")
    assert image(cluster(made="3.4.23", version="3.5.35")) == "3.5.35"


def test_3_6_is_refused_while_the_v2_api_is_on() -> None:
    def asking(value: str, made: str = "3.5.35", version: str = "3.6.16") -> Observation:
        env = [{"name": "ETCD_ENABLE_V2", "value": value}]
        return cluster(made=made, version=version, podTemplate={"spec": {"containers": [{"name": "etcd", "env": env}]}})

    assert "etcdutl check v2store" in message_of(asking("true"), "UpgradeRefused")
    assert image(asking("true")) == "3.5.35"
    assert image(asking("false")) == "3.6.16"
    assert image(asking("true", "3.4.23", "3.5.35")) == "3.5.35"


def test_followers_are_upgraded_first_with_progress_in_each_step() -> None:
    observed = cluster("abc", made="3.6.16", version="3.6.16", runs=dict.fromkeys("abc", "3.5.35"), outdated="abc")
    assert next_actions(observed) == ["RestartMember db-2"]
    assert message_of(observed, "Upgrading") == "Updating db-2 from 3.5.35 to 3.6.16 (member 1 of 3)"
    observed = cluster("abc", made="3.6.16", version="3.6.16", runs={"a": "3.5.35"}, outdated="a")
    assert next_actions(observed) == ["MoveLeader db-1"]


@pytest.mark.parametrize(
    ("version", "better"),
    [("3.5.0", "3.5.35"), ("3.5.5", "3.5.35"), ("3.4.21", "3.4.34"), ("3.5.6", ""), ("3.6.0", "")],
)
def test_release_that_can_lose_data_is_reported_with_a_fixed_one(version: str, better: str) -> None:
    risks = [c for c in analyze(cluster(made=version, version=version)).conditions if c.type == "AtRisk"]
    assert [c.reason for c in risks] == ["DataAtRisk"] * bool(better)
    assert all(f"upgrade to {better}" in c.message for c in risks)


def test_upgrade_waits_until_the_stateful_set_observes_the_template() -> None:
    observed = cluster(made="3.6.16", version="3.6.16", runs=dict.fromkeys("abc", "3.5.35"))
    assert observed.stateful_set is not None
    taking = msgspec.structs.replace(
        observed, stateful_set=msgspec.structs.replace(observed.stateful_set, settled=False)
    )
    assert message_of(taking, "Upgrading") == "Waiting for the StatefulSet to observe its new template"
    assert not any(c.type == "AtRisk" for c in analyze(taking).conditions)


def test_upgrade_ends_when_the_cluster_version_follows() -> None:
    observed = cluster(spoken="3.5")
    assert message_of(observed, "Upgrading") == "Waiting for cluster version 3.6"
    assert condition(cluster(), "Progressing") == ("False", "Settled")


STUCK: dict[str, Any] = {
    "made": "3.6.99",
    "runs": dict.fromkeys("abc", "3.5.35"),
    "spoken": "3.5",
    "down": "c",
    "complaints": {"c": "ImagePullBackOff: no such tag"},
}


def test_a_stalled_upgrade_stops_and_says_where_and_why() -> None:
    observed = cluster("abc", version="3.6.99", outdated="ab", **STUCK)
    assert next_actions(observed) == []
    assert condition(observed, "Degraded") == ("True", "UpgradeStalled")
    message = message_of(observed, "UpgradeStalled")
    assert "db-2 is not healthy with 3.6.99; db-2: ImagePullBackOff: no such tag" in message
    assert "set it back to 3.5.35" in message


@pytest.mark.parametrize(
    ("complaint", "code"),
    [("CrashLoopBackOff: couldn't find local name", "Upgrading"), ("ImagePullBackOff: no such tag", "UpgradeStalled")],
)
def test_a_pod_that_started_before_its_member_was_added_is_given_time(complaint: str, code: str) -> None:
    observed = cluster("abc", unstarted="c", outdated="ab", ephemeral=True, **STUCK | {"complaints": {"c": complaint}})
    assert reasons(observed) == [code]


def test_member_that_just_started_is_not_stalled() -> None:
    observed = cluster("abc", version="3.6.99", outdated="ab", young="c", **STUCK)
    assert reasons(observed) == ["Upgrading"]


def test_upgrade_can_be_rolled_back_while_one_member_has_the_older_minor() -> None:
    assert image(cluster("abc", version="3.5.35", outdated="ab", **STUCK)) == "3.5.35"
    corrected = cluster("abc", version="3.5.35", outdated="c", **{**STUCK, "made": "3.5.35"})
    assert next_actions(corrected) == ["RestartMember db-2"]


def test_upgrade_can_be_rolled_back_if_the_last_member_fails() -> None:
    observed = cluster("abc", **{**STUCK, "runs": {"a": "3.6.16", "b": "3.6.16"}}, version="3.5.35")
    assert image(observed) == "3.5.35"
    agreed = cluster("abc", **{**STUCK, "runs": {"a": "3.6.16", "b": "3.6.16"}, "spoken": "3.6"}, version="3.5.35")
    assert image(agreed) == "3.6.99"
    assert "db-2 is not responding" in message_of(agreed, "UpgradeWaits")


def test_correcting_the_version_resumes_the_upgrade() -> None:
    assert image(cluster("abc", version="3.6.16", outdated="ab", **STUCK)) == "3.6.16"


def test_cluster_that_never_started_accepts_any_version() -> None:
    observed = cluster("abc", made="3.6.99", version="3.5.35", known=False)
    assert observed.record is not None
    fresh = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, existing=False))
    assert image(fresh) == "3.5.35"


def test_single_member_on_a_bad_image_rolls_back_using_the_record() -> None:
    observed = cluster("a", made="3.6.99", version="3.5.35", known=False, complaints={"a": "ErrImagePull: none"})
    assert observed.record is not None
    assert image(observed) == "3.6.99"
    knew = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, line=(3, 5)))
    assert image(knew) == "3.5.35"


def test_downgrade_is_enabled_first() -> None:
    observed = cluster(**DOWN)
    assert image(observed) == "3.6.16"
    assert next_actions(observed) == ["EnableDowngrade 3.5"]


def test_downgrade_waits_until_all_members_are_healthy() -> None:
    observed = cluster(down="b", **DOWN)
    assert next_actions(observed) == []
    assert "db-1 is not responding" in message_of(observed, "UpgradeWaits")


def test_members_are_downgraded_only_after_the_cluster_and_storage_versions() -> None:
    opened = cluster(job="3.5", form="3.6", **DOWN)
    assert (image(opened), next_actions(opened)) == ("3.6.16", [])
    assert message_of(opened, "Downgrading") == "Waiting for cluster version 3.5"
    agreed = cluster(job="3.5", spoken="3.5", form="3.6", **DOWN)
    assert image(agreed) == "3.6.16"
    assert "to convert its data for" in message_of(agreed, "Downgrading")
    assert image(cluster(job="3.5", spoken="3.5", form="3.5", **DOWN)) == "3.5.35"


def test_obsolete_downgrade_is_cancelled_first() -> None:
    early = cluster(made="3.6.16", version="3.6.16", job="3.5", spoken="3.5")
    assert next_actions(early) == ["CancelDowngrade 3.5"]
    midway = cluster("abc", made="3.5.35", version="3.6.16", runs={"a": "3.6.16", "b": "3.6.16"}, job="3.5",
                     spoken="3.5", outdated="ab")  # fmt: skip
    assert next_actions(midway) == ["CancelDowngrade 3.5"]
    assert image(midway) == "3.5.35"
    cancelled = cluster("abc", made="3.5.35", version="3.6.16", runs={"a": "3.6.16", "b": "3.6.16"}, spoken="3.5")
    assert image(cancelled) == "3.6.16"


def test_downgrade_that_stops_short_of_the_desired_version_is_cancelled() -> None:
    """Skipping a minor is refused, and the earlier downgrade must not stay open: no member could join."""
    opened = cluster(made="3.7.3", version="3.5.35", job="3.6", spoken="3.7")
    assert next_actions(opened) == ["CancelDowngrade 3.6"]
    midway = cluster(made="3.6.16", version="3.5.35", job="3.6", spoken="3.6", runs={"a": "3.7.3"}, outdated="a")
    assert "CancelDowngrade 3.6" not in next_actions(midway)


def test_downgrade_continues_and_no_member_joins_during_it() -> None:
    observed = cluster("abd", size=4, made="3.5.35", version="3.5.35", runs={"a": "3.6.16", "b": "3.6.16"}, job="3.5",
                   spoken="3.5", outdated="ab", unready="c")  # fmt: skip
    assert next_actions(observed) == ["RestartMember db-1"]


def test_no_member_is_removed_while_a_downgrade_blocks_a_join() -> None:
    observed = cluster("acd", size=2, made="3.6.16", version="3.6.16", job="3.5", spoken="3.5")
    assert next_actions(observed) == ["CancelDowngrade 3.5"]


def test_finished_downgrade_is_cancelled_if_etcd_does_not_close_it() -> None:
    closing = cluster(made="3.5.35", version="3.5.35", job="3.5", young="c")
    assert (next_actions(closing), message_of(closing, "Downgrading")) == (
        [],
        "Waiting for etcd to finish the downgrade",
    )
    assert next_actions(cluster(made="3.5.35", version="3.5.35", job="3.5")) == ["CancelDowngrade 3.5"]
    on = cluster(made="3.6.16", version="3.5.35", job="3.6")
    assert next_actions(on) == ["CancelDowngrade 3.6"]
    assert next_actions(cluster(made="3.6.16", version="3.5.35", job="3.6", young="a")) == []


def test_template_reverted_too_late_returns_to_the_running_version() -> None:
    back: dict[str, Any] = {"made": "3.5.35", "version": "3.5.35", "runs": dict.fromkeys("abc", "3.6.16")}
    assert image(cluster("ab", size=3, outdated="ab", **back)) == "3.6.16"
    assert image(cluster("abc", outdated="abc", **back)) == "3.6.16"


def test_image_with_a_newer_minor_than_the_spec_starts_no_downgrade() -> None:
    """That downgrade could never finish, and would keep members from joining."""
    runs = dict.fromkeys("abc", "3.6.16")
    observed = cluster("abc", image="reg/etcd:v3.6.16", made="3.5.35", version="3.5.35", runs=runs)
    assert next_actions(observed) == []
    assert "set spec.version to match" in message_of(observed, "UpgradeRefused")


def turned_back(made: str, formed: bool) -> Observation:
    """A cluster without quorum whose spec says 3.5.35 and whose record has nothing newer than 3.5."""
    observed = cluster("abc", made=made, version="3.5.35", known=False)
    assert observed.record is not None
    observed = msgspec.structs.replace(
        observed, record=msgspec.structs.replace(observed.record, line=(3, 5), existing=formed)
    )
    assert image(observed) == "3.5.35"
    return observed


def ending(observed: Observation, needs: tuple[int, int]) -> Observation:
    """Make every pod exit because it is older than its data."""
    pods = tuple(
        msgspec.structs.replace(p, needs=needs, failure_reason="CrashLoopBackOff: invalid") for p in observed.pods
    )
    return msgspec.structs.replace(observed, pods=pods)


@pytest.mark.parametrize("formed", [True, False])
def test_members_too_old_for_their_data_get_the_required_minor(formed: bool) -> None:
    """The upgrade was rolled back before the operator observed the new cluster version."""
    observed = turned_back("3.5.35", formed)
    assert image(ending(observed, (3, 6))) == "3.6.16"
    assert image(ending(observed, (3, 7))) == "3.7.3"
    asked = msgspec.structs.replace(observed, spec=msgspec.structs.replace(observed.spec, version="3.6.9"))
    assert image(ending(asked, (3, 6))) == "3.6.9"


@pytest.mark.parametrize("formed", [True, False])
def test_required_minor_is_remembered_when_newer_pods_report_nothing(formed: bool) -> None:
    observed = turned_back("3.6.16", formed)
    written = decode_record(dict(applied(ending(observed, (3, 6)), "ConfigMap")["data"]))
    assert written.line == (3, 6)
    assert image(msgspec.structs.replace(observed, record=written)) == "3.6.16"


def test_old_termination_message_is_ignored_while_there_is_a_quorum() -> None:
    turned = cluster("abc", down="c", made="3.5.35", version="3.5.35", spoken="3.5")
    assert image(ending(turned, (3, 6))) == "3.5.35"


def test_deleted_stateful_set_is_recreated_with_the_recorded_version() -> None:
    blocked = cluster(made="3.6.16", version="3.5.35", known=False)
    written = decode_record(applied(blocked, "ConfigMap")["data"])
    assert (written.version, written.image) == ("3.6.16", "quay.io/coreos/etcd:v3.6.16")
    assert image(msgspec.structs.replace(blocked, record=written, stateful_set=None)) == "3.6.16"


def test_no_member_starts_below_the_cluster_version() -> None:
    observed = cluster("abc", made="3.5.35", version="3.5.35", runs=dict.fromkeys("abc", "3.6.16"), outdated="abc")
    assert next_actions(observed) == []


def test_members_in_empty_dirs_are_not_downgraded() -> None:
    assert "emptyDir storage" in message_of(cluster(ephemeral=True, **DOWN), "UpgradeRefused")


def test_downgrade_to_3_4_requires_manual_action() -> None:
    assert "manual downgrade guide" in message_of(cluster(made="3.5.35", version="3.4.34"), "UpgradeRefused")
    turned = cluster("abc", made="3.5.35", version="3.4.23", runs={"a": "3.4.23"}, spoken="3.4")
    assert image(turned) == "3.4.23"


def test_oldest_member_determines_the_cluster_version_before_3_5() -> None:
    observed = cluster("abc", made="3.4.34", version="3.3.27", runs={"a": "3.3.27"})
    assert image(msgspec.structs.replace(observed, protocol=ClusterProtocol())) == "3.3.27"


def test_status_shows_the_cluster_version() -> None:
    status = analyze(cluster("abc", made="3.6.16", runs={"a": "3.5.35"}, outdated="a")).status
    assert (status["currentVersion"], status["targetVersion"], status["clusterVersion"]) == ("3.5.35", "3.6.16", "3.5")


def test_cluster_version_is_recorded_for_outages() -> None:
    def line(observed: Observation) -> tuple[int, int] | None:
        return decode_record(dict(applied(observed, "ConfigMap")["data"])).line

    assert line(cluster(spoken="3.5")) == (3, 5)
    unreported = msgspec.structs.replace(cluster("abc", made="3.3.27", version="3.3.27"), protocol=ClusterProtocol())
    assert line(unreported) == (3, 3)
    down = msgspec.structs.replace(
        cluster("abc", made="3.4.34", version="3.4.34", down="c"), protocol=ClusterProtocol()
    )
    assert down.record is not None
    assert line(msgspec.structs.replace(down, record=msgspec.structs.replace(down.record, line=(3, 3)))) == (3, 3)


def test_a_crash_loop_is_recognized_in_any_wording() -> None:
    observed = cluster("abc", unstarted="c", outdated="ab", ephemeral=True, **STUCK)
    *others, last = observed.pods
    crashing = msgspec.structs.replace(last, failure_reason="CrashLoopBackOff: it keeps exiting")
    assert reasons(msgspec.structs.replace(observed, pods=(*others, crashing))) == ["Upgrading"]


@pytest.mark.parametrize("kind", [v1.KIND, coreos_v1beta1.KIND, coreos_v1beta2.KIND], ids=lambda kind: kind.key)
def test_refused_version_does_not_start_after_the_stateful_set_and_the_record_are_deleted(kind):
    before = replace(cluster(made="3.5.35", version="3.7.3"), key=Key(kind.key, "default", "db"))
    annotations = {name: value for name, value in analyze(before).annotations.items() if value is not None}
    meta = replace(before.meta, annotations=annotations)
    assert image(replace(before, meta=meta, record=None, stateful_set=None, pods=(), members=())) == "3.5.35"
