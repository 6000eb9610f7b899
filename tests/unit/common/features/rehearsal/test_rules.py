"""What the in-memory cluster of tests/conformance/rehearsal cannot produce."""

import dataclasses

import msgspec
import pytest
from msgspec.structs import replace

from common.control.key import Key
from common.features.rehearsal.api import STEP_NAMES, RehearsalStatus, RehearsalStep
from common.features.rehearsal.observation import RehearsalObservation
from common.features.rehearsal.record import CopyProgress, Record, decode_record
from common.features.rehearsal.rules import analyze
from common.features.rehearsal.values import Comparison
from common.kube.objects import Job, Pod
from common.resources.decode import decode
from common.workload.rehearsal_copy import copy_name
from etcd_operator.rehearsal.controller import REHEARSAL_APPLICATION as APP

COPY = copy_name("1")


def rehearsal(phase, *conditions, **fields):
    metadata = {"name": COPY, "uid": "2", "generation": 2, "annotations": CopyProgress(edited=True).annotation()}
    copy = {"metadata": metadata, "spec": {}, "status": {"conditions": list(conditions)}}
    spec = {"clusterName": "db", "template": {"size": 1, "version": "3.6.16"}}
    return RehearsalObservation(
        key=Key(APP.kind.key, "a", "try"),
        resource=decode(APP.kind, {"metadata": {"name": "try", "uid": "1"}, "spec": spec}),
        now=100.0,
        status=RehearsalStatus(
            phase=phase, copy_name=COPY, steps=[RehearsalStep(name=STEP_NAMES[phase], result="Running")]
        ),
        record=Record(manifest={"spec": {}}, edit={"spec": {}}, fingerprint={}, healthy_since=1.0),
        copy=decode(APP.cluster_kinds[0], copy),
        **fields,
    )


def failure_after(seconds, observed):
    record = decode_record(analyze(APP, observed).status.record)
    later = replace(observed, record=record, now=observed.now + seconds)
    return getattr(decode_record(analyze(APP, later).status.record).failure, "code", None)


@pytest.mark.parametrize(("matches", "result"), [(True, "Succeeded"), (False, "Failed"), (None, "Skipped")])
def test_the_comparison_decides_and_is_recorded_before_any_deletion(matches, result):
    app = dataclasses.replace(APP, compare=lambda before, after: Comparison(matches, "3 keys"))
    plan = analyze(app, rehearsal("Verifying", fingerprint={}))
    assert plan.status.steps[0].result == result
    assert plan.status.phase == "CleaningUp"
    assert not plan.steps


def test_a_field_without_effect_is_reported():
    app = dataclasses.replace(APP, compare=lambda before, after: Comparison(True, ""))
    ignored = {"type": "FieldsNotActedOn", "status": "True", "message": "spec.x is ignored"}
    (entry,) = analyze(app, rehearsal("Verifying", ignored, fingerprint={})).status.unchecked
    assert "spec.x is ignored" in entry


def test_an_image_that_stays_unavailable_fails_it():
    status = {"containerStatuses": [{"name": "db", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]}
    observed = rehearsal("Applying", pods=(msgspec.convert({"metadata": {"name": "p"}, "status": status}, Pod),))
    assert failure_after(10, observed) is None
    assert failure_after(100, observed) == "ImagePullFailed"


def test_a_pod_over_the_quota_fails_it():
    denied = {"type": "ReconcileFailed", "status": "True", "reason": "FailedCreate", "message": "exceeded quota: a"}
    assert failure_after(60, rehearsal("Applying", denied)) == "QuotaExceeded"


def test_a_check_without_a_successful_pod_does_not_pass():
    status = {"conditions": [{"type": "Complete", "status": "True"}]}
    job = msgspec.convert({"metadata": {"name": "check"}, "status": status}, Job)
    assert failure_after(0, rehearsal("Checking", check_job=job)) == "CheckFailed"


def test_a_lost_record_is_no_pass():
    assert analyze(APP, replace(rehearsal("CleaningUp"), copy=None, record=decode_record("?"))).status.phase == "Failed"
