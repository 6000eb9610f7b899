"""When an installed CRD is updated. The integration tests cover the rest of registration."""

from __future__ import annotations

import copy
import dataclasses

import msgspec
import pytest

from common.resources.crd import build_crd
from common.resources.register import LiveCrd, RegistrationError, skip_reason
from tests.support.kube.sample_types import KIND, OLD_KIND

NEW = build_crd([KIND, OLD_KIND])
OLD = build_crd([KIND])
NEWER = build_crd([dataclasses.replace(KIND, revision=2)])


def test_older_crd_is_replaced() -> None:
    assert skip_reason(OLD, NEW) is None


def test_same_revision_is_applied_to_correct_drift() -> None:
    assert skip_reason(NEW, NEW) is None


def test_crd_without_our_label_is_skipped() -> None:
    foreign = copy.deepcopy(NEW)
    del foreign["metadata"]["labels"]
    assert "managed by another tool" in (skip_reason(foreign, NEW) or "")


def test_crd_with_a_higher_revision_is_skipped() -> None:
    assert "newer operator" in (skip_reason(NEWER, NEW) or "")


def test_breaking_change_at_the_same_revision_is_skipped() -> None:
    assert "version v1beta1 removed" in (skip_reason(NEW, OLD) or "")


def test_higher_revision_may_make_a_breaking_change() -> None:
    assert skip_reason(NEW, NEWER) is None


def live(**conditions: str) -> LiveCrd:
    reported = [{"type": type_, "status": status, "message": "taken"} for type_, status in conditions.items()]
    return msgspec.convert({"metadata": {"name": "a"}, "status": {"conditions": reported}}, LiveCrd)


def test_established_follows_the_crd_conditions() -> None:
    assert not live().established
    assert not live(NamesAccepted="True", Established="False").established
    assert live(NamesAccepted="True", Established="True").established


def test_name_conflict_raises() -> None:
    with pytest.raises(RegistrationError, match="CRD a: taken"):
        _ = live(NamesAccepted="False", Established="False").established
