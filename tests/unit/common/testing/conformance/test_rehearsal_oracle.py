"""Each check of a rehearsal fails for an operator that is broken on purpose."""

import dataclasses

import pytest

from common.control.plan import Delete, Plan, Step
from common.engine import operator
from common.replicated import objects
from common.sdk import Rehearsals, check_pair, conformance_pairs
from common.testing.conformance.suite import TIMINGS_VARIABLE
from common.testing.conformance.violations import Check, Violation
from common.testing.kubernetes.documents import merged
from tests.conformance.minimal import Peers

PAIR = "rehearse.during.snapshot"


class Rehearsing(Peers):
    app = dataclasses.replace(Peers.app, rehearsals=Rehearsals())
    spec = {"size": 1}  # noqa: RUF012


def expect(check, text, adapter=Rehearsing, pair=PAIR):
    with pytest.raises(Violation) as raised:
        check_pair(adapter, pair)
    assert raised.value.check is check
    assert text in str(raised.value)


def rewriting(kind, patch):
    """Return an adapter whose API server changes the copy's new objects of a kind."""

    def policy(found):
        is_target = found["kind"] == kind and "rehearsal-" in found["metadata"]["name"]
        return merged(found, patch) if is_target else found

    def adapter(kubernetes):
        kubernetes.api.policies.append(policy)
        return Rehearsing(kubernetes)

    return adapter


def test_the_intact_application_passes():
    check_pair(Rehearsing, PAIR)


def test_only_explicit_timings_pair_a_rehearsal_with_everything(monkeypatch):
    monkeypatch.delenv(TIMINGS_VARIABLE, raising=False)
    assert PAIR in conformance_pairs(Rehearsing)
    assert "rehearse.during.growth" not in conformance_pairs(Rehearsing)
    assert "rehearse.during.growth" in conformance_pairs(Rehearsing, ["during"])
    assert not [pair for pair in conformance_pairs(Peers, ["during"]) if "rehears" in pair]


def test_the_copy_deletes_an_object_of_the_original():
    def adapter(kubernetes):
        def rule(observed):
            uid = kubernetes.api.require(objects.SERVICE, "db")["metadata"]["uid"]
            return (
                Plan((Step(Delete("v1", "Service", "default", "db", uid), "Deleting"),)) if observed.is_copy else None
            )

        return type("Deleting", (Rehearsing,), {"app": dataclasses.replace(Rehearsing.app, rules=[rule])})(kubernetes)

    expect(Check.ORIGINAL_HARMED, "Service db is written", adapter)


def test_the_copy_joins_a_service_of_the_original():
    labels = {"app.kubernetes.io/instance": "db", "app.kubernetes.io/name": "cachecluster"}
    expect(Check.ORIGINAL_HARMED, "joins Service db", rewriting("Pod", {"metadata": {"labels": labels}}))


def test_the_restore_writes_a_hold(monkeypatch):
    format_args = objects.format_args
    monkeypatch.setattr(objects, "format_args", lambda options: format_args(options | {"no-hold": False}))
    expect(Check.ORIGINAL_HARMED, "writes to the bucket")


def test_an_object_is_left(monkeypatch):
    build = objects.supporting_objects
    unowned = {"metadata": {"ownerReferences": None}}
    monkeypatch.setattr(objects, "supporting_objects", lambda *given: [merged(one, unowned) for one in build(*given)])
    expect(Check.COPY_LEFT, "Service rehearsal-")


@pytest.mark.parametrize(("version", "text"), [("1.0", "data of a snapshot"), ("1.1", "has changed")])
def test_it_passes_without_the_data(version, text):
    class Forgetful(Rehearsing):
        def start(self, pod):
            super().start(pod)
            if self.cluster_of(pod) != "db" and self.version_of(pod) == version:
                pod.volume.data = frozenset()

    expect(Check.FALSE_PASS, text, Forgetful)


def test_it_passes_without_the_new_version():
    class Pinned(Rehearsing):
        app = dataclasses.replace(Rehearsing.app, container=lambda _: {"image": "cache:1.0"})

    expect(Check.FALSE_PASS, "its copy ran ['1.0']", Pinned)


def test_the_upgrade_does_not_wait(monkeypatch):
    monkeypatch.setattr(operator, "with_upgrade_hold", lambda declared, policy: declared)
    expect(Check.NOT_REHEARSED, "db-0 gets 1.1", pair="rehearsed-upgrade.during.snapshot")
