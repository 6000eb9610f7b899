"""One minor up or down: what it waits for, in which order members go, and how it is turned round."""

from __future__ import annotations

from typing import Any

import msgspec
import pytest

from etcd_operator.analyze import analyze
from etcd_operator.observation.cluster import Observation
from etcd_operator.observation.members import Alarm, ClusterProtocol
from etcd_operator.observation.state import decode_record
from tests.support.etcd.observations import applied, cluster, next_actions, reasons

UP: dict[str, Any] = {"made": "3.5.35", "version": "3.6.16"}
DOWN: dict[str, Any] = {"made": "3.6.16", "version": "3.5.35"}


def image(observed: Observation) -> str:
    template = applied(observed, "StatefulSet")["spec"]["template"]["spec"]
    return str(template["containers"][0]["image"]).rpartition(":v")[2]


def said(observed: Observation, code: str) -> str:
    return next(r.message for r in analyze(observed).reasons if r.code == code)


def condition(observed: Observation, type_: str) -> tuple[str, str]:
    found = next(c for c in analyze(observed).conditions if c.type == type_)
    return found.status, found.reason


def test_a_cluster_that_is_well_gets_the_next_minor() -> None:
    assert image(cluster(**UP)) == "3.6.16"


def test_the_story_begins_with_the_template_and_says_that_no_snapshot_was_taken() -> None:
    plan = analyze(cluster(**UP))
    whys = [s.why for s in plan.steps if "go from 3.5.35 to 3.6.16" in s.why]
    assert whys
    assert "no snapshot was taken before" in whys[0]


@pytest.mark.parametrize(
    ("trouble", "whom"),
    [
        ({"down": "b"}, "db-1 does not answer"),
        ({"behind": "c"}, "db-2 has to catch up"),
        ({"unready": "c"}, "db-2 is not ready"),
        ({"outdated": "c"}, "db-2 is not ready"),
        ({"learner": "c"}, "db-2 must be done first"),
        ({"size": 5}, "the resizing must be done first"),
        ({"runs": {"b": "3.5.30"}}, "the members run 3.5.30 and 3.5.35"),
        ({"spoken": "3.4"}, "have yet to agree on 3.5"),
    ],
)
def test_the_next_minor_waits_and_says_for_whom(trouble: dict[str, Any], whom: str) -> None:
    observed = cluster("abc", **{**UP, **trouble})
    assert image(observed) == "3.5.35"
    assert whom in said(observed, "UpgradeWaits")


def test_the_next_minor_waits_for_an_alarm_to_be_cleared() -> None:
    observed = msgspec.structs.replace(cluster(**UP), alarms=(Alarm(0x101, "NOSPACE"),))
    assert image(observed) == "3.5.35"
    assert "NOSPACE" in said(observed, "UpgradeWaits")


def test_waiting_for_a_minor_a_lost_member_is_replaced_all_the_same() -> None:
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
def test_what_is_refused_leaves_the_image_and_names_the_way(made: str, version: str, way: str) -> None:
    observed = cluster(made=made, version=version)
    assert image(observed) == made
    assert next_actions(observed) == []
    assert way in said(observed, "UpgradeRefused")
    assert condition(observed, "Degraded") == ("True", "UpgradeRefused")


def test_3_5_refuses_members_of_3_4_while_authentication_is_on() -> None:
    observed = cluster(made="3.4.23", version="3.5.35", authenticates=True)
    assert image(observed) == "3.4.23"
    assert "etcdctl auth disable" in said(observed, "UpgradeRefused")
    ours = cluster(made="3.4.23", version="3.5.35", authenticates=True, auth={})
    assert "spec.auth.enabled: false" in said(ours, "UpgradeRefused")
    assert image(cluster(made="3.4.23", version="3.5.35")) == "3.5.35"


def test_3_6_is_refused_while_the_v2_api_is_on() -> None:
    def asking(value: str, made: str = "3.5.35", version: str = "3.6.16") -> Observation:
        env = [{"name": "ETCD_ENABLE_V2", "value": value}]
        return cluster(made=made, version=version, podTemplate={"spec": {"containers": [{"name": "etcd", "env": env}]}})

    assert "etcdutl check v2store" in said(asking("true"), "UpgradeRefused")
    assert image(asking("true")) == "3.5.35"
    assert image(asking("false")) == "3.6.16"
    assert image(asking("true", "3.4.23", "3.5.35")) == "3.5.35"


def test_followers_go_first_and_each_step_says_which_it_is() -> None:
    observed = cluster("abc", made="3.6.16", version="3.6.16", runs=dict.fromkeys("abc", "3.5.35"), outdated="abc")
    assert next_actions(observed) == ["RestartMember db-2"]
    assert said(observed, "Upgrading") == "db-2 goes from 3.5.35 to 3.6.16, member 1 of 3"
    observed = cluster("abc", made="3.6.16", version="3.6.16", runs={"a": "3.5.35"}, outdated="a")
    assert next_actions(observed) == ["MoveLeader db-1"]


@pytest.mark.parametrize(
    ("version", "better"),
    [("3.5.0", "3.5.35"), ("3.5.5", "3.5.35"), ("3.4.21", "3.4.34"), ("3.5.6", ""), ("3.6.0", "")],
)
def test_releases_that_are_known_to_lose_data_are_told_with_a_better_one(version: str, better: str) -> None:
    told = [c for c in analyze(cluster(made=version, version=version)).conditions if c.type == "AtRisk"]
    assert [c.reason for c in told] == ["DataAtRisk"] * bool(better)
    assert all(f"ask for {better}" in c.message for c in told)


def test_until_the_stateful_set_has_taken_the_template_on_it_is_not_known_who_is_outdated() -> None:
    observed = cluster(made="3.6.16", version="3.6.16", runs=dict.fromkeys("abc", "3.5.35"))
    assert observed.stateful_set is not None
    taking = msgspec.structs.replace(
        observed, stateful_set=msgspec.structs.replace(observed.stateful_set, settled=False)
    )
    assert said(taking, "Upgrading") == "the StatefulSet takes the new template on"
    assert not any(c.type == "AtRisk" for c in analyze(taking).conditions)


def test_it_is_done_when_the_members_have_agreed() -> None:
    observed = cluster(spoken="3.5")
    assert said(observed, "Upgrading") == "the members agree on 3.6"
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
    told = said(observed, "UpgradeStalled")
    assert "db-2 does not come back with 3.6.99; db-2: ImagePullBackOff: no such tag" in told
    assert "set it back to 3.5.35" in told


@pytest.mark.parametrize(
    ("complaint", "code"),
    [("CrashLoopBackOff: couldn't find local name", "Upgrading"), ("ImagePullBackOff: no such tag", "UpgradeStalled")],
)
def test_a_pod_that_started_before_its_member_was_added_is_given_time(complaint: str, code: str) -> None:
    observed = cluster("abc", unstarted="c", outdated="ab", ephemeral=True, **STUCK | {"complaints": {"c": complaint}})
    assert reasons(observed) == [code]


def test_a_member_that_only_just_started_is_not_called_stalled() -> None:
    observed = cluster("abc", version="3.6.99", outdated="ab", young="c", **STUCK)
    assert reasons(observed) == ["Upgrading"]


def test_setting_the_version_back_turns_it_round_while_one_member_has_the_older_minor() -> None:
    assert image(cluster("abc", version="3.5.35", outdated="ab", **STUCK)) == "3.5.35"
    mended = cluster("abc", version="3.5.35", outdated="c", **{**STUCK, "made": "3.5.35"})
    assert next_actions(mended) == ["RestartMember db-2"]


def test_the_last_member_can_turn_it_round_too_since_the_others_have_not_agreed_yet() -> None:
    observed = cluster("abc", **{**STUCK, "runs": {"a": "3.6.16", "b": "3.6.16"}}, version="3.5.35")
    assert image(observed) == "3.5.35"
    agreed = cluster("abc", **{**STUCK, "runs": {"a": "3.6.16", "b": "3.6.16"}, "spoken": "3.6"}, version="3.5.35")
    assert image(agreed) == "3.6.99"
    assert "db-2 does not answer" in said(agreed, "UpgradeWaits")


def test_correcting_the_version_goes_forward() -> None:
    assert image(cluster("abc", version="3.6.16", outdated="ab", **STUCK)) == "3.6.16"


def test_a_first_start_that_never_came_up_may_have_any_version() -> None:
    observed = cluster("abc", made="3.6.99", version="3.5.35", known=False)
    assert observed.record is not None
    fresh = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, existing=False))
    assert image(fresh) == "3.5.35"


def test_a_single_member_on_a_bad_image_turns_back_by_what_was_written_down() -> None:
    observed = cluster("a", made="3.6.99", version="3.5.35", known=False, complaints={"a": "ErrImagePull: none"})
    assert observed.record is not None
    assert image(observed) == "3.6.99"
    knew = msgspec.structs.replace(observed, record=msgspec.structs.replace(observed.record, line=(3, 5)))
    assert image(knew) == "3.5.35"


def test_a_downgrade_is_opened_first() -> None:
    observed = cluster(**DOWN)
    assert image(observed) == "3.6.16"
    assert next_actions(observed) == ["EnableDowngrade 3.5"]


def test_a_downgrade_waits_until_all_are_well() -> None:
    observed = cluster(down="b", **DOWN)
    assert next_actions(observed) == []
    assert "db-1 does not answer" in said(observed, "UpgradeWaits")


def test_members_go_down_only_when_they_have_agreed_and_their_data_is_in_the_older_form() -> None:
    opened = cluster(job="3.5", form="3.6", **DOWN)
    assert (image(opened), next_actions(opened)) == ("3.6.16", [])
    assert said(opened, "Downgrading") == "the members agree on 3.5"
    agreed = cluster(job="3.5", spoken="3.5", form="3.6", **DOWN)
    assert image(agreed) == "3.6.16"
    assert "brings its data into the form" in said(agreed, "Downgrading")
    assert image(cluster(job="3.5", spoken="3.5", form="3.5", **DOWN)) == "3.5.35"


def test_a_downgrade_that_is_no_longer_wanted_is_cancelled_first() -> None:
    early = cluster(made="3.6.16", version="3.6.16", job="3.5", spoken="3.5")
    assert next_actions(early) == ["CancelDowngrade 3.5"]
    midway = cluster("abc", made="3.5.35", version="3.6.16", runs={"a": "3.6.16", "b": "3.6.16"}, job="3.5",
                     spoken="3.5", outdated="ab")  # fmt: skip
    assert next_actions(midway) == ["CancelDowngrade 3.5"]
    assert image(midway) == "3.5.35"
    cancelled = cluster("abc", made="3.5.35", version="3.6.16", runs={"a": "3.6.16", "b": "3.6.16"}, spoken="3.5")
    assert image(cancelled) == "3.6.16"


def test_a_downgrade_that_leads_only_half_the_way_to_what_is_asked_for_is_cancelled_before_a_member_goes() -> None:
    """Two minors down are refused; the one that was asked for before must not stay open meanwhile: none could join."""
    opened = cluster(made="3.7.3", version="3.5.35", job="3.6", spoken="3.7")
    assert next_actions(opened) == ["CancelDowngrade 3.6"]
    midway = cluster(made="3.6.16", version="3.5.35", job="3.6", spoken="3.6", runs={"a": "3.7.3"}, outdated="a")
    assert "CancelDowngrade 3.6" not in next_actions(midway)


def test_no_member_joins_while_a_downgrade_is_under_way_and_the_rest_goes_on() -> None:
    observed = cluster("abd", size=4, made="3.5.35", version="3.5.35", runs={"a": "3.6.16", "b": "3.6.16"}, job="3.5",
                   spoken="3.5", outdated="ab", unready="c")  # fmt: skip
    assert next_actions(observed) == ["RestartMember db-1"]


def test_no_member_leaves_while_a_downgrade_keeps_out_one_that_is_to_stay() -> None:
    observed = cluster("acd", size=2, made="3.6.16", version="3.6.16", job="3.5", spoken="3.5")
    assert next_actions(observed) == ["CancelDowngrade 3.5"]


def test_etcd_closes_a_downgrade_and_is_helped_where_it_does_not() -> None:
    closing = cluster(made="3.5.35", version="3.5.35", job="3.5", young="c")
    assert (next_actions(closing), said(closing, "Downgrading")) == ([], "etcd closes the downgrade")
    assert next_actions(cluster(made="3.5.35", version="3.5.35", job="3.5")) == ["CancelDowngrade 3.5"]
    on = cluster(made="3.6.16", version="3.5.35", job="3.6")
    assert next_actions(on) == ["CancelDowngrade 3.6"]
    assert next_actions(cluster(made="3.6.16", version="3.5.35", job="3.6", young="a")) == []


def test_a_template_that_was_turned_back_too_late_says_again_what_runs() -> None:
    back: dict[str, Any] = {"made": "3.5.35", "version": "3.5.35", "runs": dict.fromkeys("abc", "3.6.16")}
    assert image(cluster("ab", size=3, outdated="ab", **back)) == "3.6.16"
    assert image(cluster("abc", outdated="abc", **back)) == "3.6.16"


def test_an_image_of_another_minor_than_the_version_says_is_no_downgrade() -> None:
    """It could never end, and as long as it is open no member joins."""
    runs = dict.fromkeys("abc", "3.6.16")
    observed = cluster("abc", image="reg/etcd:v3.6.16", made="3.5.35", version="3.5.35", runs=runs)
    assert next_actions(observed) == []
    assert "let spec.version say so" in said(observed, "UpgradeRefused")


def turned_back(made: str, formed: bool) -> Observation:
    """3.5.35 is asked for, no quorum answers, and nothing newer than 3.5 is written down."""
    observed = cluster("abc", made=made, version="3.5.35", known=False)
    assert observed.record is not None
    observed = msgspec.structs.replace(
        observed, record=msgspec.structs.replace(observed.record, line=(3, 5), existing=formed)
    )
    assert image(observed) == "3.5.35"
    return observed


def ending(observed: Observation, needs: tuple[int, int]) -> Observation:
    """Every pod ended, since it is older than its data."""
    pods = tuple(msgspec.structs.replace(p, needs=needs, complaint="CrashLoopBackOff: invalid") for p in observed.pods)
    return msgspec.structs.replace(observed, pods=pods)


@pytest.mark.parametrize("formed", [True, False])
def test_where_all_members_end_since_they_are_too_old_their_data_says_which_minor_comes_back(formed: bool) -> None:
    """The upgrade was turned back when nobody had yet seen that its last member had agreed on it."""
    observed = turned_back("3.5.35", formed)
    assert image(ending(observed, (3, 6))) == "3.6.16"
    assert image(ending(observed, (3, 7))) == "3.7.3"
    asked = msgspec.structs.replace(observed, spec=msgspec.structs.replace(observed.spec, version="3.6.9"))
    assert image(ending(asked, (3, 6))) == "3.6.9"


@pytest.mark.parametrize("formed", [True, False])
def test_what_their_data_asked_for_is_not_forgotten_when_newer_pods_say_nothing(formed: bool) -> None:
    observed = turned_back("3.6.16", formed)
    written = decode_record(dict(applied(ending(observed, (3, 6)), "ConfigMap")["data"]))
    assert written.line == (3, 6)
    assert image(msgspec.structs.replace(observed, record=written)) == "3.6.16"


def test_while_a_quorum_answers_an_older_word_of_a_pod_counts_for_nothing() -> None:
    turned = cluster("abc", down="c", made="3.5.35", version="3.5.35", spoken="3.5")
    assert image(ending(turned, (3, 6))) == "3.5.35"


def test_a_deleted_stateful_set_comes_back_with_the_version_that_was_written_down() -> None:
    held = cluster(made="3.6.16", version="3.5.35", known=False)
    written = decode_record(applied(held, "ConfigMap")["data"])
    assert (written.version, written.image) == ("3.6.16", "quay.io/coreos/etcd:v3.6.16")
    assert image(msgspec.structs.replace(held, record=written, stateful_set=None)) == "3.6.16"


def test_no_member_is_started_with_less_than_the_others_have_agreed_on() -> None:
    observed = cluster("abc", made="3.5.35", version="3.5.35", runs=dict.fromkeys("abc", "3.6.16"), outdated="abc")
    assert next_actions(observed) == []


def test_members_in_empty_dirs_are_not_downgraded() -> None:
    assert "emptyDirs" in said(cluster(ephemeral=True, **DOWN), "UpgradeRefused")


def test_3_4_is_left_to_people() -> None:
    assert "by hand" in said(cluster(made="3.5.35", version="3.4.34"), "UpgradeRefused")
    turned = cluster("abc", made="3.5.35", version="3.4.23", runs={"a": "3.4.23"}, spoken="3.4")
    assert image(turned) == "3.4.23"


def test_before_3_5_the_slowest_member_says_what_can_be_spoken() -> None:
    observed = cluster("abc", made="3.4.34", version="3.3.27", runs={"a": "3.3.27"})
    assert image(msgspec.structs.replace(observed, protocol=ClusterProtocol())) == "3.3.27"


def test_the_status_shows_what_the_members_speak() -> None:
    status = analyze(cluster("abc", made="3.6.16", runs={"a": "3.5.35"}, outdated="a")).status
    assert (status["currentVersion"], status["targetVersion"], status["clusterVersion"]) == ("3.5.35", "3.6.16", "3.5")


def test_what_the_members_have_agreed_on_is_written_down_for_when_no_quorum_answers() -> None:
    def line(observed: Observation) -> tuple[int, int] | None:
        return decode_record(dict(applied(observed, "ConfigMap")["data"])).line

    assert line(cluster(spoken="3.5")) == (3, 5)
    untold = msgspec.structs.replace(cluster("abc", made="3.3.27", version="3.3.27"), protocol=ClusterProtocol())
    assert line(untold) == (3, 3)
    down = msgspec.structs.replace(
        cluster("abc", made="3.4.34", version="3.4.34", down="c"), protocol=ClusterProtocol()
    )
    assert down.record is not None
    assert line(msgspec.structs.replace(down, record=msgspec.structs.replace(down.record, line=(3, 3)))) == (3, 3)
