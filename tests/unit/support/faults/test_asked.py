"""What requests ask, read from their paths."""

import pytest

from tests.support.faults.asked import Asked, asked_of
from tests.support.faults.happening import Faults
from tests.support.faults.vocabulary import Cut, On, Refuse, Rule, stop_after


@pytest.mark.parametrize(
    ("method", "path", "query", "content_type", "asked"),
    [
        ("GET", "/api/v1/namespaces/a/pods", {}, "", Asked("list", "pods", "a")),
        ("GET", "/api/v1/pods", {"watch": "1"}, "", Asked("watch", "pods")),
        ("GET", "/apis/apps/v1/namespaces/a/statefulsets/x", {}, "", Asked("get", "statefulsets", "a", "x")),
        ("GET", "/api/v1/namespaces/a", {}, "", Asked("get", "namespaces", "", "a")),
        ("POST", "/api/v1/namespaces", {}, "", Asked("create", "namespaces")),
        ("PATCH", "/apis/g/v1/namespaces/a/boxes/x/status", {}, "application/merge-patch+json",
         Asked("patch", "boxes", "a", "x", "status")),
        ("PATCH", "/api/v1/namespaces/a/services/x", {}, "application/apply-patch+yaml",
         Asked("apply", "services", "a", "x")),
        ("DELETE", "/api/v1/namespaces/a/pods/x", {}, "", Asked("delete", "pods", "a", "x")),
        ("DELETE", "/api/v1/namespaces/a/pods", {}, "", Asked("deletecollection", "pods", "a")),
        ("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {}, "",
         Asked("review", "selfsubjectaccessreviews")),
        ("GET", "/version", {}, "", Asked("list")),
        ("PUT", "/told/AddLearner", {}, "", Asked("call", name="AddLearner")),
    ],
)  # fmt: skip
def test_verb_resource_and_object(
    method: str, path: str, query: dict[str, str], content_type: str, asked: Asked
) -> None:
    assert asked_of(method, path, query, content_type) == asked


def test_what_writes() -> None:
    verbs = ("create", "apply", "patch", "update", "delete", "call", "get", "list", "watch", "review")
    assert [v for v in verbs if not Asked(v).writes] == ["get", "list", "watch", "review"]


def test_rules_count_what_they_are_for() -> None:
    faults = Faults([Rule(On(verbs=frozenset({"patch"}), skip=1, times=2), Cut())])
    asked = [Asked("patch", "boxes", "a", str(number)) for number in range(5)]
    hit = [a for a in asked if faults.of(Asked("get")) or faults.of(a)]
    assert hit == asked[1:3]
    assert [a for a, _ in faults.happened] == hit


def test_a_client_is_stopped_after_one_write_only_and_leases_do_not_count() -> None:
    faults = Faults([stop_after(2)])
    asked = [Asked("apply", "a"), Asked("patch", "leases"), Asked("list", "a"), Asked("create", "b"), Asked("patch")]
    assert [bool(faults.of(a)) for a in asked] == [False, False, False, True, False]


def test_a_client_is_stopped_again_after_each_so_many_writes() -> None:
    faults = Faults([stop_after(2, every=3)])
    assert [n for n in range(1, 10) if faults.of(Asked("patch"))] == [2, 5, 8]


def test_a_share_is_drawn_from_the_seed() -> None:
    def drawn(seed: int) -> list[bool]:
        faults = Faults([Rule(On(share=0.5, times=None), Refuse(500))], seed)
        return [bool(faults.of(Asked("get"))) for _ in range(100)]

    assert 30 < sum(drawn(1)) < 70
    assert drawn(1) == drawn(1) != drawn(2)
