"""The kubelet Service follows the Nodes of a real API server."""

from __future__ import annotations

import urllib.request
from contextlib import ExitStack, closing
from pathlib import Path

from common.limits.metrics import parse_samples
from deploy.install.cluster import Cluster
from tests.integration.prom.conftest import Process, Space
from tests.support.prom.kubelets import Nodes, endpoint_ips, node, slice_ips
from tests.support.waiting import eventually


def syncs(operator: Process) -> float:
    with urllib.request.urlopen(f"http://{operator.address}/metrics", timeout=5) as answer:
        samples = parse_samples(answer.read(), ["prometheus_operator_node_syncs_total"])
    return next(sample.value for sample in samples if sample.labels == {"resource": "endpoints"})


def test_endpoints_follow_the_nodes_and_are_written_only_when_they_change(
    kubeconfig: str, space: Space, tmp_path: Path
) -> None:
    with ExitStack() as stack:
        cluster = stack.enter_context(closing(Cluster(kubeconfig)))
        nodes, others = (stack.enter_context(closing(Nodes(cluster))) for _ in range(2))
        nodes.create(node("a", "192.0.2.1", "2001:db8::1"), node("no-address"), node("loopback", "127.0.0.1"))
        others.create(node("not-selected", "192.0.2.9"))
        flags = f"--kubelet-service={space.name}/kubelet", f"--kubelet-selector={nodes.selector}"
        flags += "--kubelet-endpointslice", "--kubelet-sync-period=1h"
        operator = Process(tmp_path / "log", "--kubeconfig", kubeconfig, "--namespace", space.name, *flags)
        stack.callback(operator.stop)

        def wait_for(endpoints: list[str], slices: list[str]) -> None:
            def listed() -> tuple[list[str], list[str]]:
                return endpoint_ips(cluster, space.name), slice_ips(cluster, space.name)

            eventually(lambda: listed() == (endpoints, slices), lambda: (listed(), operator.log.read_text()))

        wait_for(["192.0.2.1"], ["192.0.2.1", "2001:db8::1"])

        nodes.create(node("b", "192.0.2.2"))
        nodes.delete("a")
        wait_for(["192.0.2.2"], ["192.0.2.2"])

        writes = operator.writes()
        begun = syncs(operator)
        nodes.heartbeat("b", ready="False")
        for count, name in enumerate(("no-address", "loopback"), 1):  # the second sync shows that the first has ended
            nodes.delete(name)
            eventually(lambda count=count: syncs(operator) >= begun + count)
        assert operator.writes() == writes

        nodes.delete("b")
        wait_for([], [])
