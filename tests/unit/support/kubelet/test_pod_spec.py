"""Resolving a pod spec without a cluster."""

from __future__ import annotations

import base64
from pathlib import Path
from typing import Any

import pytest

from tests.support.kubelet.addresses import Addresses
from tests.support.kubelet.pod_spec import (
    MissingReference,
    environment,
    expanded,
    service_hosts,
    translate_to_host,
    volumes,
)

OBJECTS: dict[tuple[str, str], dict[str, Any]] = {
    ("configmaps", "c"): {"data": {"k": "v"}},
    ("secrets", "s"): {"data": {"k": base64.b64encode(b"hidden").decode()}},
    ("persistentvolumeclaims", "data-x-0"): {"metadata": {"uid": "claim-uid"}},
}
POD = {"metadata": {"name": "x-0", "uid": "pod-uid", "namespace": "n"}}


async def read(plural: str, name: str) -> dict[str, Any] | None:
    return OBJECTS.get((plural, name))


async def variables(*env: dict[str, Any], env_from: list[dict[str, Any]] | None = None) -> dict[str, str]:
    return await environment({"env": list(env), "envFrom": env_from}, POD, "127.0.0.9", read)


async def test_variables_are_resolved_from_all_sources() -> None:
    found = await variables(
        {"name": "PLAIN", "value": "1"},
        {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
        {"name": "IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}},
        {"name": "MAP", "valueFrom": {"configMapKeyRef": {"name": "c", "key": "k"}}},
        {"name": "SECRET", "valueFrom": {"secretKeyRef": {"name": "s", "key": "k"}}},
        {"name": "NONE", "valueFrom": {"secretKeyRef": {"name": "s", "key": "other", "optional": True}}},
        {"name": "ALL", "value": "$(POD).$(k).$(UNKNOWN)"},
        env_from=[{"configMapRef": {"name": "c"}}],
    )
    assert found == {
        "PLAIN": "1", "POD": "x-0", "IP": "127.0.0.9", "MAP": "v", "SECRET": "hidden", "k": "v",
        "ALL": "x-0.v.$(UNKNOWN)",
    }  # fmt: skip


@pytest.mark.parametrize("wanted", [{"name": "other", "key": "k"}, {"name": "c", "key": "other"}])
async def test_missing_reference_is_awaited(wanted: dict[str, str]) -> None:
    with pytest.raises(MissingReference):
        await variables({"name": "MAP", "valueFrom": {"configMapKeyRef": wanted}})


async def test_pvc_directory_outlives_the_pod_and_empty_dir_does_not(tmp_path: Path) -> None:
    pod: dict[str, Any] = POD | {
        "spec": {
            "volumes": [
                {"name": "data", "persistentVolumeClaim": {"claimName": "data-x-0"}},
                {"name": "scratch", "emptyDir": {}},
                {"name": "tls", "secret": {"secretName": "s"}},
            ]
        }
    }
    found = await volumes(pod, tmp_path, read)
    assert found["data"] == tmp_path / "claim-uid"
    assert found["scratch"] == tmp_path / "pod-uid" / "scratch"
    assert (found["tls"] / "k").read_text() == "hidden"
    pod["spec"]["volumes"][0]["persistentVolumeClaim"] = {"claimName": "data-x-1"}
    with pytest.raises(MissingReference):
        await volumes(pod, tmp_path, read)


def test_paths_and_addresses_are_translated_to_the_host() -> None:
    container = {"volumeMounts": [{"name": "data", "mountPath": "/var/etcd"}, {"name": "tls", "mountPath": "/tls"}]}
    at = {"data": Path("/tmp/d"), "tls": Path("/tmp/t")}
    assert translate_to_host("--data-dir=/var/etcd/data", container, at, "127.1.2.3") == "--data-dir=/tmp/d/data"
    assert translate_to_host("/tls/ca.crt,/tlsx/y", container, at, "127.1.2.3") == "/tmp/t/ca.crt,/tlsx/y"
    assert translate_to_host("http://0.0.0.0:2379", container, at, "127.1.2.3") == "http://127.1.2.3:2379"
    assert expanded("$(A)$(B)", {"A": "1"}) == "1$(B)"


def test_all_statefulset_pods_resolve_once_the_first_exists(tmp_path: Path) -> None:
    addresses = Addresses("n", tmp_path / "hosts")
    first = addresses.of("x-0", "x")
    lines = [line.split() for line in addresses.hosts.read_text().splitlines()]
    by_name = {name: address for address, *names in lines for name in names}
    assert by_name["x-0.x.n.svc"] == first
    assert by_name["x-4.x"] == addresses.of("x-4", "x") != first
    alone = addresses.of("job-abc", "")
    assert alone not in by_name.values()
    other = Addresses("m", tmp_path / "others")
    assert other.of("x-0", "x") != first


def test_service_resolves_to_ready_pods_with_matching_labels() -> None:
    service = {"metadata": {"name": "x-client", "namespace": "n"}, "spec": {"selector": {"app": "etcd"}}}
    bare = {"metadata": {"name": "kubernetes", "namespace": "n"}, "spec": {}}
    ready = [("127.64.1.10", {"app": "etcd", "more": ""}), ("127.64.1.11", {"app": "other"})]
    names = "x-client x-client.n x-client.n.svc x-client.n.svc.cluster.local"
    assert service_hosts([service, bare], ready) == [f"127.64.1.10 {names}"]
