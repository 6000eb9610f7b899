"""A ruler gets its flags and probe in a form with which Thanos works."""

from typing import Any

from tests.support.prom.observations import Cluster, find_applied, resource


def ruler(**spec: Any) -> Any:
    plan = Cluster(resource("ThanosRuler", "p", {"queryEndpoints": ["query:9090"], **spec})).plan(kind="ThanosRuler")
    return find_applied(plan, "StatefulSet", "thanos-ruler-p")["spec"]["template"]["spec"]["containers"][0]


def test_each_feature_has_its_own_flag() -> None:
    assert {"--enable-feature=a", "--enable-feature=b"} <= set(ruler(enableFeatures=["a", "b"])["args"])


def test_label_values_are_escaped_once() -> None:
    flags = ruler(labels={"raw": 'a"b', "escaped": r"a\"b"})["args"]
    assert {r'--label=raw="a\"b"', r'--label=escaped="a\"b"'} <= set(flags)


def test_localhost_is_probed_only_where_wget_works() -> None:
    assert ruler(listenLocal=True)["readinessProbe"]["exec"]["command"][0] == "wget"
    assert "readinessProbe" not in ruler(listenLocal=True, image="example.com/thanos:v0.42.5-distroless")
    assert "readinessProbe" not in ruler(listenLocal=True, web={"tlsConfig": {"certFile": "/c", "keyFile": "/k"}})
