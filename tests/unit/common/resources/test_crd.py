from __future__ import annotations

import dataclasses

import pytest

from common.kube.resource import Resource
from common.resources.crd import build_crd, build_crds
from tests.support.kube.sample_types import KIND, OLD_KIND

OTHER = Resource("sample.triad.dev", "v1", "Other", "others")


def test_versions_of_one_type_share_a_crd() -> None:
    crds = build_crds([KIND, dataclasses.replace(KIND, resource=OTHER), OLD_KIND])
    assert [crd["metadata"]["name"] for crd in crds] == ["samples.sample.triad.dev", "others.sample.triad.dev"]
    assert [version["name"] for version in crds[0]["spec"]["versions"]] == ["v1", "v1beta1"]


def test_exactly_one_version_is_stored() -> None:
    with pytest.raises(ValueError, match="Sample"):
        build_crd([KIND, dataclasses.replace(OLD_KIND, storage=True)])
    with pytest.raises(ValueError, match="Sample"):
        build_crd([OLD_KIND])


def test_conversion_needs_no_webhook() -> None:
    assert build_crd([KIND, OLD_KIND])["spec"]["conversion"] == {"strategy": "None"}


def test_revision_is_the_highest_of_all_versions() -> None:
    crd = build_crd([KIND, dataclasses.replace(OLD_KIND, revision=7)])
    assert crd["metadata"]["annotations"]["triad.dev/schema-revision"] == "7"


def test_spec_is_required_if_it_has_a_required_field() -> None:
    new, old = (version["schema"]["openAPIV3Schema"] for version in build_crd([KIND, OLD_KIND])["spec"]["versions"])
    assert new["required"] == ["spec"]
    assert "required" not in old


def test_kind_key_must_fit_in_a_label_value() -> None:
    with pytest.raises(ValueError, match="too long"):
        dataclasses.replace(KIND, resource=Resource("a" * 60, "v1", "Other", "others"))
