"""Request parsing and rule matching."""

import pytest

from tests.support.faults.injector import FaultInjector
from tests.support.faults.request_info import RequestInfo, parse_request
from tests.support.faults.rules import Cut, Match, Refuse, Rule, stop_after


@pytest.mark.parametrize(
    ("method", "path", "query", "content_type", "asked"),
    [
        ("GET", "/api/v1/namespaces/a/pods", {}, "", RequestInfo("list", "pods", "a")),
        ("GET", "/api/v1/pods", {"watch": "1"}, "", RequestInfo("watch", "pods")),
        ("GET", "/apis/apps/v1/namespaces/a/statefulsets/x", {}, "", RequestInfo("get", "statefulsets", "a", "x")),
        ("GET", "/api/v1/namespaces/a", {}, "", RequestInfo("get", "namespaces", "", "a")),
        ("POST", "/api/v1/namespaces", {}, "", RequestInfo("create", "namespaces")),
        ("PATCH", "/apis/g/v1/namespaces/a/boxes/x/status", {}, "application/merge-patch+json",
         RequestInfo("patch", "boxes", "a", "x", "status")),
        ("PATCH", "/api/v1/namespaces/a/services/x", {}, "application/apply-patch+yaml",
         RequestInfo("apply", "services", "a", "x")),
        ("DELETE", "/api/v1/namespaces/a/pods/x", {}, "", RequestInfo("delete", "pods", "a", "x")),
        ("DELETE", "/api/v1/namespaces/a/pods", {}, "", RequestInfo("deletecollection", "pods", "a")),
        ("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", {}, "",
         RequestInfo("review", "selfsubjectaccessreviews")),
        ("GET", "/version", {}, "", RequestInfo("list")),
        ("PUT", "/told/AddLearner", {}, "", RequestInfo("call", name="AddLearner")),
    ],
)  # fmt: skip
def test_verb_resource_and_object_are_parsed(
    method: str, path: str, query: dict[str, str], content_type: str, asked: RequestInfo
) -> None:
    assert parse_request(method, path, query, content_type) == asked


def test_writes_are_recognized() -> None:
    verbs = ("create", "apply", "patch", "update", "delete", "call", "get", "list", "watch", "review")
    assert [v for v in verbs if not RequestInfo(v).writes] == ["get", "list", "watch", "review"]


def test_rules_count_only_matching_requests() -> None:
    faults = FaultInjector([Rule(Match(verbs=frozenset({"patch"}), skip=1, times=2), Cut())])
    asked = [RequestInfo("patch", "boxes", "a", str(number)) for number in range(5)]
    hit = [a for a in asked if faults.of(RequestInfo("get")) or faults.of(a)]
    assert hit == asked[1:3]
    assert [a for a, _ in faults.happened] == hit


def test_client_is_stopped_once_and_leases_do_not_count() -> None:
    faults = FaultInjector([stop_after(2)])
    asked = [
        RequestInfo("apply", "a"),
        RequestInfo("patch", "leases"),
        RequestInfo("list", "a"),
        RequestInfo("create", "b"),
        RequestInfo("patch"),
    ]
    assert [bool(faults.of(a)) for a in asked] == [False, False, False, True, False]


def test_client_is_stopped_again_every_n_writes() -> None:
    faults = FaultInjector([stop_after(2, every=3)])
    assert [n for n in range(1, 10) if faults.of(RequestInfo("patch"))] == [2, 5, 8]


def test_share_of_requests_is_drawn_from_the_seed() -> None:
    def drawn(seed: int) -> list[bool]:
        faults = FaultInjector([Rule(Match(share=0.5, times=None), Refuse(500))], seed)
        return [bool(faults.of(RequestInfo("get"))) for _ in range(100)]

    assert 30 < sum(drawn(1)) < 70
    assert drawn(1) == drawn(1) != drawn(2)
