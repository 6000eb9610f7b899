"""Every application reports and waits for a change of its CA in the same way."""

import pytest
from msgspec.structs import replace

from common.control.admission import Exemption
from common.features.certificates import lifecycle
from common.features.certificates.calls import RotateCa
from common.features.certificates.lifecycle import Certificates
from common.features.certificates.observation import ObservedCA, ObservedCertificates, PreviousCA, RotationContext
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA
from common.features.certificates.spec import DesiredCertificates
from common.operations.window import Window

DAY = 86400.0
NOW = 1000 * DAY
CA = ObservedCA(key_id="a", trusted=("a",), trust=1, not_before=NOW - DAY, not_after=NOW + 900 * DAY)
PREVIOUS = PreviousCA(key_id="a", serves_until=NOW + 800 * DAY, not_after=CA.not_after, has_key=True)
ROTATING = replace(CA, key_id="b", trusted=("a", "b"), trust=2, previous=(PREVIOUS,), issuing="a")
REQUEST = {ROTATE_CA: "1"}


def certificates(ca=CA, annotations=None, *, all_trust=True, at_rest=True, stale=(), restarts_pods=True, **fields):
    return Certificates(
        desired=DesiredCertificates(ca_secret="db-ca", common_name="db", secrets={}, subjects={}, lifetime_seconds=DAY),
        observed=ObservedCertificates(authority=ca, stale=stale),
        context=RotationContext(now=NOW, annotations=annotations or {}, all_trust=all_trust, at_rest=at_rest),
        publication=None,
        restarts_pods=restarts_pods,
        window=Window(is_closed=True, changes_at=NOW + DAY),
        **fields,
    )


def test_a_requested_rotation_is_listed_before_the_members_are_at_rest():
    assert lifecycle.rotation_operation(certificates()) is None
    rotation = lifecycle.rotation_operation(certificates(CA, REQUEST, at_rest=False))
    assert (rotation.started, rotation.obstacle) == (False, "healthy members with no restart pending")


@pytest.mark.parametrize(
    ("declared", "exemptions"),
    [
        (certificates(CA, REQUEST), ()),
        (certificates(CA, REQUEST, restarts_pods=False), (Exemption.NO_RESTART,)),
        (certificates(CA, {**REQUEST, REMOVE_PREVIOUS_CA: "1"}), (Exemption.CA_REVOKED,)),
        (certificates(replace(CA, not_before=0.0, not_after=NOW + 60)), (Exemption.CERTIFICATE_EXPIRES,)),
    ],
)
def test_only_some_rotations_ignore_a_closed_window(declared, exemptions):
    assert lifecycle.rotation_operation(declared).exemptions == exemptions


def test_a_rotation_starts_only_if_it_is_admitted():
    declared = certificates(CA, REQUEST)
    assert lifecycle.admitted_certificate_steps(declared, lambda change: False) == ()
    assert [step.action for step in lifecycle.admitted_certificate_steps(declared, lambda change: True)] == [
        RotateCa("db-ca", "a", "1")
    ]


@pytest.mark.parametrize(
    ("members", "message"),
    [
        ({"all_trust": False}, "Waiting for every member to restart and trust the new CA"),
        (
            {"all_trust": False, "restarts_pods": False, "untrusting_pods": ("db-1",)},
            "Waiting for db-1 to trust the new CA",
        ),
        ({"stale": ("db-2",)}, "Waiting for db-2 to serve the new certificate"),
    ],
)
def test_a_started_rotation_waits_for_the_members(members, message):
    declared = certificates(ROTATING, **members)
    assert lifecycle.rotation_operation(declared).started
    assert [reason.message for reason in lifecycle.await_rotation(declared).reasons] == [message]


def test_the_overlap_is_no_operation():
    declared = certificates(replace(ROTATING, issuing="b"), all_trust=False)
    assert (lifecycle.rotation_operation(declared), lifecycle.await_rotation(declared)) == (None, None)
