"""The time of `triad why` beside 500 monitors and 5,000 targets, against fetching the same with kubectl and HTTP."""

import json
import re
import statistics
import subprocess
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from urllib.parse import urlencode

from deploy.install.waiting import State, eventually
from deploy.local.tools import tool
from tests.bench.applications import on_cluster
from tests.e2e.prom.conftest import GROUP, PORT, Server
from tests.support.cli import FROM_CHECKOUT, RBAC

IMAGES = "operators prometheus config-reloader"
NAMESPACES = 50
MONITORS_PER_NAMESPACE = 10
TARGETS_PER_MONITOR = 10
ROUNDS = 9
LOADED_WITHIN = 600
TO_ITSELF = [
    {"sourceLabels": ["__address__"], "targetLabel": "instance"},
    {"targetLabel": "__address__", "replacement": f"127.0.0.1:{PORT}"},
]
"""Prometheus stands in for every target, so that nothing connects to their addresses."""
ENDPOINT = {"port": "metrics", "path": "/federate", "interval": "1m", "relabelings": TO_ITSELF}


async def measure():
    return await on_cluster(_compare, Server, "prom-operator", IMAGES)


def _compare(server):
    namespaces = [f"{server.namespace}-{number}" for number in range(NAMESPACES)]
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(partial(_populate, server.cluster), namespaces))
    server.cluster.apply(_monitor("wrong-port", "app-0", "http"), namespaces[0])
    _start(server)
    home = namespaces[0]
    kubectl = [str(tool("kubectl")), f"--kubeconfig={server.cluster.kubeconfig}"]
    triad = [*FROM_CHECKOUT, f"--kubeconfig={server.cluster.kubeconfig}", "why", "-n", home, "-o", "json"]
    results = {}
    for case, name, state in (("healthy", "app-0", "OK"), ("broken", "wrong-port", "Ineffective")):
        why = partial(_output, [*triad, f"servicemonitor/{name}"])
        eventually(lambda why=why, state=state: State(json.loads(shown := why())["state"] == state, shown), 120, name)
        runs = (why, partial(_fetch, kubectl, server.namespace, home, name, with_services=case == "broken"))
        rounds = [[_seconds(run) for run in runs] for _ in range(ROUNDS)]
        why_seconds, fetch_seconds = map(statistics.median, zip(*rounds, strict=True))
        results[f"{case}_s"] = round(why_seconds, 2)
        results[f"{case}_fetch_s"] = round(fetch_seconds, 2)
        results[f"{case}_ratio"] = round(why_seconds / fetch_seconds, 2)
    return results


def _manifest(api_version, kind, name, **fields):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "labels": {"app": name}}, **fields}


def _monitor(name, service, port="metrics"):
    spec = {"selector": {"matchLabels": {"app": service}}, "endpoints": [ENDPOINT | {"port": port}]}
    return _manifest(GROUP, "ServiceMonitor", name, spec=spec)


def _populate(cluster, namespace):
    cluster.apply(_manifest("v1", "Namespace", namespace))
    ports = [{"name": "metrics", "port": 8080}]
    addresses = [{"ip": f"192.0.2.{number + 1}"} for number in range(TARGETS_PER_MONITOR)]
    for name in (f"app-{number}" for number in range(MONITORS_PER_NAMESPACE)):
        cluster.apply(_manifest("v1", "Service", name, spec={"clusterIP": "None", "ports": ports}), namespace)
        cluster.apply(_manifest("v1", "Endpoints", name, subsets=[{"addresses": addresses, "ports": ports}]), namespace)
        cluster.apply(_monitor(name, name), namespace)


def _start(server):
    role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "view"}
    account = {"kind": "ServiceAccount", "name": "default", "namespace": server.namespace}
    binding = _manifest(f"{RBAC}/v1", "ClusterRoleBinding", server.namespace, roleRef=role, subjects=[account])
    server.cluster.apply(binding)
    resources = {"requests": {"memory": "1Gi"}}
    server.create(serviceAccountName="default", serviceMonitorNamespaceSelector={}, resources=resources)
    server.wait()

    def loaded():
        count = len(server.query("up"))
        return State(count >= NAMESPACES * MONITORS_PER_NAMESPACE * TARGETS_PER_MONITOR, f"{count} targets")

    eventually(loaded, LOADED_WITHIN, "every target")


def _fetch(kubectl, server_namespace, namespace, name, *, with_services):
    """Read the monitor, the servers, their pods and the monitor's targets, and judge nothing."""
    _output([*kubectl, "get", "-n", namespace, "-o", "json", f"servicemonitor/{name}", f"namespace/{namespace}"])
    _output([*kubectl, "get", "-A", "-o", "json", "prometheuses,prometheusagents"])
    _output([*kubectl, "get", "-n", server_namespace, "-o", "json", "pods"])
    forward = [*kubectl, "port-forward", "-n", server_namespace, "prometheus-p-0", f":{PORT}"]
    with subprocess.Popen(forward, stdout=subprocess.PIPE, text=True) as process:
        address = re.search(r"127\.0\.0\.1:\d+", process.stdout.readline())[0]
        query = urlencode({"state": "active", "scrapePool": f"serviceMonitor/{namespace}/{name}/0"})
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://{address}/api/v1/targets?{query}", timeout=30) as answer:
            answer.read()
        process.terminate()
    if with_services:
        _output([*kubectl, "get", "-n", namespace, "-o", "json", "services,endpoints"])


def _seconds(run):
    started = time.perf_counter()
    run()
    return time.perf_counter() - started


def _output(command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
