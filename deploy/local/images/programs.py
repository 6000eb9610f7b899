"""Images that consist of Go programs, at the same paths as in the upstream images."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from ..builds import (
    ALERTMANAGER_VERSION,
    BUILDS,
    CERT_MANAGER_VERSION,
    KUBE_STATE_METRICS_VERSION,
    NODE_EXPORTER_VERSION,
    OLDER_ALERTMANAGER,
    OLDER_PROMETHEUS_OPERATOR,
    OLDER_PROMETHEUSES,
    PROMETHEUS_OPERATOR_VERSION,
    PROMETHEUS_VERSION,
    THANOS_VERSION,
    Build,
)
from .base import busybox_layer, static_layer
from .oci import Entry, Image, Layer
from .recipe import Recipe, cached_layer

PAUSE = "registry.k8s.io/pause:3.10"
BUSYBOX = "docker.io/library/busybox:1.36"
COREDNS = "localhost/coredns:local"  # no version: the prebuilt program and the source build differ
S3 = "ghcr.io/versity/versitygw:v1.8.0"
NETWORK_POLICIES = "localhost/kube-network-policies:v0.8.0"
CERT_MANAGER = f"localhost/cert-manager:v{CERT_MANAGER_VERSION}"  # upstream has one image for each program
DEBIAN_PROMETHEUS = "2.53.3"
NOBODY = "65534"
PROMETHEUS_CONFIG = b"global:\n  scrape_interval: 15s\nscrape_configs: []\n"
ALERTMANAGER_CONFIG = b"route:\n  receiver: nobody\nreceivers:\n  - name: nobody\n"


def _programs(build: Build, places: dict[str, str], others: tuple[Entry, ...] = ()) -> Layer:
    """Return a layer with the build's programs at the given paths."""
    entries = (*(Entry(place, build.output / program) for place, program in places.items()), *others)
    return cached_layer(build.module, (build.output.name,), lambda _: entries)


def pause() -> Image:
    """Build the pod sandbox image."""
    return Image(
        (PAUSE,), (_programs(BUILDS["pause"], {"pause": "pause"}),), entrypoint=("/pause",), user="65535:65535"
    )


def busybox() -> Image:
    """Build a shell image for init containers and debugging."""
    return Image((BUSYBOX,), (busybox_layer(),), command=("sh",))


def coredns() -> Image:
    """Build the cluster DNS image."""
    layers = (static_layer(), _programs(BUILDS["coredns"], {"coredns": "coredns"}))
    return Image((COREDNS,), layers, entrypoint=("/coredns",), ports=("53/udp",))


def network_policies() -> Image:
    """Build the image that enforces NetworkPolicies."""
    layer = _programs(BUILDS["kube-network-policies"], {"enforcer": "cmd"})
    return Image((NETWORK_POLICIES,), (layer,), entrypoint=("/enforcer",))


def etcd(version: str) -> Image:
    """Build the image of an etcd release from source."""
    build = BUILDS[f"etcd-{version}"]
    return etcd_image(version, cached_layer(build.module, (build.output.name,), lambda _: etcd_entries(build.output)))


def etcd_entries(folder: Path) -> tuple[Entry, ...]:
    """Return the programs in this folder at their upstream paths, and the data directories."""
    binaries = {"etcd": "server", "etcdctl": "etcdctl", "etcdutl": "etcdutl"}
    programs = (Entry(f"usr/local/bin/{name}", folder / program) for name, program in binaries.items())
    return (*programs, Entry("var/etcd"), Entry("var/lib/etcd"))


def etcd_image(version: str, layer: Layer) -> Image:
    """Return an image like the upstream one since 3.5: no shell, and a command but no entry point."""
    return Image(
        (f"quay.io/coreos/etcd:v{version}",),
        (static_layer(), layer),
        command=("/usr/local/bin/etcd",),
        folder="/var/lib/etcd",
        ports=("2379/tcp", "2380/tcp"),
    )


def prometheus(module: str, version: str) -> Image:
    """Build the Prometheus image with a shell and promtool, like the upstream image."""
    places = {"bin/prometheus": "prometheus", "bin/promtool": "promtool"}
    return prometheus_image(version, busybox_layer(), _programs(BUILDS[module], places, prometheus_entries()))


def prometheus_entries() -> tuple[Entry, ...]:
    """Return the default configuration and the data directory."""
    return (
        Entry("etc/prometheus"),
        Entry("etc/prometheus/prometheus.yml", PROMETHEUS_CONFIG, mode=0o644),
        Entry("prometheus", uid=65534, gid=65534),
    )


def prometheus_image(version: str, *layers: Layer) -> Image:
    """Return an image of these layers with the settings of the upstream image."""
    return Image(
        (f"quay.io/prometheus/prometheus:v{version}",),
        layers,
        entrypoint=("/bin/prometheus",),
        command=("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus"),
        user=NOBODY,
        folder="/prometheus",
        ports=("9090/tcp",),
        volumes=("/prometheus",),
    )


def alertmanager(module: str, version: str) -> Image:
    """Build the Alertmanager image with a shell and amtool, like the upstream image."""
    others = (
        Entry("etc/alertmanager"),
        Entry("etc/alertmanager/alertmanager.yml", ALERTMANAGER_CONFIG, mode=0o644),
        Entry("alertmanager", uid=65534, gid=65534),
    )
    places = {"bin/alertmanager": "alertmanager", "bin/amtool": "amtool"}
    return Image(
        (f"quay.io/prometheus/alertmanager:v{version}",),
        (busybox_layer(), _programs(BUILDS[module], places, others)),
        entrypoint=("/bin/alertmanager",),
        command=("--config.file=/etc/alertmanager/alertmanager.yml", "--storage.path=/alertmanager"),
        user=NOBODY,
        folder="/alertmanager",
        ports=("9093/tcp",),
        volumes=("/alertmanager",),
    )


def thanos() -> Image:
    """Build the Thanos image with a shell, like the upstream image."""
    return Image(
        (f"quay.io/thanos/thanos:v{THANOS_VERSION}",),
        (busybox_layer(), _programs(BUILDS["thanos"], {"bin/thanos": "thanos"})),
        entrypoint=("/bin/thanos",),
        user="1001",
    )


def node_exporter() -> Image:
    """Build the node-exporter image."""
    return Image(
        (f"quay.io/prometheus/node-exporter:v{NODE_EXPORTER_VERSION}",),
        (busybox_layer(), _programs(BUILDS["node-exporter"], {"bin/node_exporter": "node_exporter"})),
        entrypoint=("/bin/node_exporter",),
        user="nobody",
        ports=("9100/tcp",),
    )


def kube_state_metrics() -> Image:
    """Build the kube-state-metrics image."""
    name = "kube-state-metrics"
    return Image(
        (f"registry.k8s.io/{name}/{name}:v{KUBE_STATE_METRICS_VERSION}",),
        (static_layer(), _programs(BUILDS[name], {name: name})),
        entrypoint=(f"/{name}", "--port=8080", "--telemetry-port=8081"),
        user="nobody",
        ports=("8080/tcp", "8081/tcp"),
    )


def config_reloader(module: str, version: str) -> Image:
    """Build the image of the sidecar that reloads the Prometheus configuration."""
    name = "prometheus-config-reloader"
    return Image(
        (f"quay.io/prometheus-operator/{name}:v{version}",),
        (busybox_layer(), _programs(BUILDS[module], {f"bin/{name}": name})),
        entrypoint=(f"/bin/{name}",),
        user=NOBODY,
    )


def versitygw() -> Image:
    """Build the image of an S3 server that is backed by a directory."""
    return Image(
        (S3,),
        (static_layer(), _programs(BUILDS["versitygw"], {"usr/local/bin/versitygw": "versitygw"})),
        entrypoint=("/usr/local/bin/versitygw",),
        ports=("7070/tcp",),
    )


def cert_manager() -> Image:
    """Build an image with cert-manager's controllers and webhook in one program."""
    layers = (static_layer(), _programs(BUILDS["cert-manager"], {"cert-manager": "cert-manager"}))
    return Image((CERT_MANAGER,), layers, entrypoint=("/cert-manager",), user=NOBODY)


PROMETHEUSES = {
    "prometheus": PROMETHEUS_VERSION,
    **{f"prometheus-{version}": version for version in OLDER_PROMETHEUSES if version != DEBIAN_PROMETHEUS},
}
ALERTMANAGERS = {"alertmanager": ALERTMANAGER_VERSION, f"alertmanager-{OLDER_ALERTMANAGER}": OLDER_ALERTMANAGER}
RELOADERS = {
    "config-reloader": PROMETHEUS_OPERATOR_VERSION,
    f"config-reloader-{OLDER_PROMETHEUS_OPERATOR}": OLDER_PROMETHEUS_OPERATOR,
}
ETCD_VERSIONS = ("3.5.21", "3.5.35", "3.6.8", "3.6.16", "3.7.3")

RECIPES = (
    Recipe("kube-network-policies", network_policies, (BUILDS["kube-network-policies"],)),
    Recipe("pause", pause, (BUILDS["pause"],)),
    Recipe("busybox", busybox),
    Recipe("coredns", coredns, (BUILDS["coredns"],)),
    *(Recipe(f"etcd-{version}", partial(etcd, version), (BUILDS[f"etcd-{version}"],)) for version in ETCD_VERSIONS),
    *(Recipe(name, partial(prometheus, name, version), (BUILDS[name],)) for name, version in PROMETHEUSES.items()),
    *(Recipe(name, partial(alertmanager, name, version), (BUILDS[name],)) for name, version in ALERTMANAGERS.items()),
    Recipe("thanos", thanos, (BUILDS["thanos"],)),
    Recipe("node-exporter", node_exporter, (BUILDS["node-exporter"],)),
    Recipe("kube-state-metrics", kube_state_metrics, (BUILDS["kube-state-metrics"],)),
    *(Recipe(name, partial(config_reloader, name, version), (BUILDS[name],)) for name, version in RELOADERS.items()),
    Recipe("versitygw", versitygw, (BUILDS["versitygw"],)),
    Recipe("cert-manager", cert_manager, (BUILDS["cert-manager"],)),
)
