from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from common.resources.kind import MAX_LABEL_LENGTH, InvalidResource
from common.workload.manifests import owner_reference
from common.workload.names import MAX_NAME_LENGTH, check_name, selector_labels, standard_labels


def test_labels_identify_the_cluster() -> None:
    assert standard_labels("etcd-operator", "etcd", "EtcdCluster.data.triad.dev", "main") == {
        "app.kubernetes.io/managed-by": "etcd-operator",
        "app.kubernetes.io/name": "etcd",
        "app.kubernetes.io/instance": "main",
        "triad.dev/kind": "EtcdCluster.data.triad.dev",
    }


def test_selectors_are_part_of_the_labels() -> None:
    assert selector_labels("etcd", "k", "main").items() <= standard_labels("o", "etcd", "k", "main").items()


@pytest.mark.parametrize("name", ["a", "etcd-1", "a" * MAX_NAME_LENGTH])
def test_valid_names_are_accepted(name: str) -> None:
    check_name(name)


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("a" * 53, "NameTooLong"),
        ("a.b", "NameNotUsable"),
        ("3a", "NameNotUsable"),
        ("a-", "NameNotUsable"),
        ("a\n", "NameNotUsable"),
    ],
)
def test_invalid_names_are_rejected(name: str, code: str) -> None:
    with pytest.raises(InvalidResource) as refused:
        check_name(name)
    assert refused.value.problem.code == code
    assert "Recreate the resource with a" in refused.value.problem.message


def test_objects_named_with_a_suffix_need_a_shorter_name() -> None:
    with pytest.raises(InvalidResource):
        check_name("a" * 45, max_length=MAX_NAME_LENGTH - len("es-data-"))


@given(st.from_regex(r"[a-z0-9]([-a-z0-9.]*[a-z0-9])?", fullmatch=True))
def test_an_accepted_name_fits_in_the_revision_label(name: str) -> None:
    try:
        check_name(name)
    except InvalidResource:
        return
    assert len(f"{name}-0123456789") <= MAX_LABEL_LENGTH


def test_the_owner_reference_is_a_controller_reference() -> None:
    assert owner_reference(
        Resource("data.triad.dev", "v1", "EtcdCluster", "etcdclusters"), ObjectMeta(name="a", uid="u")
    ) == {
        "apiVersion": "data.triad.dev/v1",
        "kind": "EtcdCluster",
        "name": "a",
        "uid": "u",
        "controller": True,
        "blockOwnerDeletion": True,
    }
