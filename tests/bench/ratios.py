"""Every comparison that a benchmark makes, and the table that ranks them by their distance from the goal."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

HEADER = ("| Work | Divided by | Ratio | Goal |", "|---|---|---|---|")
MANUAL_GOAL = 1.2
TENFOLD_GOAL = 10
APPLICATIONS = {"etcd": "etcd", "elasticsearch": "Elasticsearch", "prometheus": "Prometheus", "postgres": "SDK example"}
LARGE = ("elasticsearch", "prometheus", "postgres")
WITH_USERS = ("etcd", "elasticsearch")
STORAGES = {"s3": "S3", "azure": "Azure", "volume": "a volume"}
_ROW = re.compile(r"\| \[(.+)\]\(#[^)]+\) \| .+ \| ([0-9.]+)(?: \(missed\))? \| [0-9.]+ \|")


class Ratio(NamedTuple):
    result: str
    """The name of the benchmark."""
    figure: str
    """One of its figures, or `a/b` for the quotient of two."""
    work: str
    baseline: str
    goal: float = MANUAL_GOAL

    def of(self, figures: Mapping[str, Any]) -> float:
        dividend, _, divisor = self.figure.partition("/")
        return round(figures[dividend] / figures[divisor], 2) if divisor else figures[dividend]


def _of_application(name: str, title: str) -> Iterator[Ratio]:
    life, commands = f"lifecycle-{name}", f"commands-{name}"
    yield Ratio(life, "recovery_s/creation_s", f"{title}: recovery of a lost namespace", "its creation", 1.3)
    yield Ratio(life, "restart_s/manual_restart_s", f"{title}: `triad restart`", "deleting each pod")
    yield Ratio(life, "hibernation_s/manual_hibernation_s", f"{title}: hibernate and resume", "`kubectl scale`")
    yield Ratio(life, "backup_s/empty_job_s", f"{title}: `triad backup`", "an empty Job")
    yield Ratio(life, "backups_s/empty_job_s", f"{title}: `triad backups`", "an empty Job")
    yield Ratio(commands, "status_s/get_s", f"{title}: `triad status NAME`", "`kubectl get`", 3)
    yield Ratio(commands, "why_s/get_s", f"{title}: `triad why`", "`kubectl get`", 3)
    yield Ratio(commands, "plan_s/diff_s", f"{title}: `triad plan`", "`kubectl diff`", 3)
    yield Ratio(commands, "doctor_s/survey_s", f"{title}: `triad doctor NAME`", "`kubectl get`", 3)


def _of_changes(name: str, title: str) -> Iterator[Ratio]:
    result = f"changes-{name}"
    yield Ratio(result, "scaling_s/one_pod_s", f"{title}: add and remove a member", "replacing one pod")
    yield Ratio(result, "move_s/all_pods_s", f"{title}: move to another StorageClass", "replacing the pods")
    yield Ratio(result, "rehearsal_s/manual_rehearsal_s", f"{title}: `triad rehearse`", "editing a copy")


def _of_large(name: str) -> Iterator[Ratio]:
    result, title = f"large-{name}", APPLICATIONS[name]
    yield Ratio(result, "backup_s/upload_s", f"{title}: backup of 1 GB", "an empty Job and rclone")
    yield Ratio(result, "recovery_s/download_s", f"{title}: recovery of 1 GB", "its creation and rclone")


def _of_users(name: str) -> Iterator[Ratio]:
    result, title = f"users-{name}", APPLICATIONS[name]
    yield Ratio(result, "many_s/few_s", f"{title}: 200 users", "20", TENFOLD_GOAL)
    yield Ratio(result, "many_mb/few_mb", f"{title}: memory for 200 users", "20", TENFOLD_GOAL)


def _of_indices(figure: str, work: str) -> Ratio:
    return Ratio("indices", f"many_{figure}/few_{figure}", f"Elasticsearch: {work} 500 indices", "50", TENFOLD_GOAL)


def _of_operator(name: str, title: str) -> Iterator[Ratio]:
    yield Ratio("unrelated", f"{name}_ratio", f"{title}: memory beside 10,000 unrelated objects", "that without", 1.15)
    yield Ratio("plan", f"{name}_ratio", f"{title}: offline plan of 1,000 resources", "that of one", 5)


def _of_creation(name: str, many: str) -> Iterator[Ratio]:
    title = APPLICATIONS[name]
    yield Ratio(name, "create_ratio", f"{title}: the objects of one cluster", "a bare client")
    yield Ratio(name, "burst_ratio", f"{title}: the objects of 90 clusters", "a bare client")
    yield Ratio(f"{name}-many", "ratio", f"{title}: the objects of {many} clusters", "a bare client")


def _of_storage(name: str, title: str) -> Iterator[Ratio]:
    result = f"etcd-snapshots-{name}"
    yield Ratio(result, "snapshot_ratio", f"etcd: snapshot of 1 GB to {title}", "etcdctl and rclone")
    yield Ratio(result, "restore_ratio", f"etcd: restore of 1 GB from {title}", "rclone and etcdutl")
    yield Ratio(result, "encrypted_snapshot_ratio", f"etcd: encrypted snapshot to {title}", "a plain one", 1.15)
    yield Ratio(result, "encrypted_restore_ratio", f"etcd: encrypted restore from {title}", "a plain one", 1.15)


_PEER = "prometheus-operator"
RATIOS = (
    *(ratio for entry in APPLICATIONS.items() for ratio in _of_application(*entry)),
    *(ratio for entry in APPLICATIONS.items() for ratio in _of_changes(*entry)),
    *(ratio for name in LARGE for ratio in _of_large(name)),
    *(ratio for name in WITH_USERS for ratio in _of_users(name)),
    _of_indices("status_s", "`triad status` with"),
    _of_indices("backup_s", "backup of"),
    _of_indices("recovery_s", "recovery of"),
    _of_indices("mb", "memory for"),
    *(ratio for name in list(APPLICATIONS)[:3] for ratio in _of_operator(name, APPLICATIONS[name])),
    *(ratio for entry in STORAGES.items() for ratio in _of_storage(*entry)),
    *_of_creation("etcd", "1,000"),
    *_of_creation("elasticsearch", "500"),
    Ratio("etcd-growth", "all_objects_s_ratio", "etcd: the objects of 10,000 clusters", "1,000", TENFOLD_GOAL),
    Ratio("etcd-growth", "burst_cpu_s_ratio", "etcd: CPU for 10,000 clusters", "1,000", TENFOLD_GOAL),
    Ratio("etcd-growth", "rss_peak_mb_ratio", "etcd: memory for 10,000 clusters", "1,000", TENFOLD_GOAL),
    Ratio("etcd-startup", "times", "etcd: first start", "a plain StatefulSet", 1.15),
    Ratio("etcd-recovery", "outage_s/creation_s", "etcd: outage in a small restore", "its creation", 1),
    Ratio("etcd-recovery", "many_s/few_s", "etcd: recovery beside 2,000 snapshots", "that beside 20"),
    Ratio("etcd-recovery", "list_many_s/list_some_s", "etcd: `triad backups` of 2,000 snapshots", "200", TENFOLD_GOAL),
    Ratio("etcd-outage", "outage_s/manual_s", "etcd: outage in a restore of 1 GB", "the manual procedure", 0.5),
    Ratio("etcd-standby", "ratio", "etcd: promotion of a standby of 1 GB", "a restore", 0.2),
    Ratio("etcd-keys", "ratio", "etcd: preview and restore of 10,000 keys", "a copy and etcdctl", 0.5),
    Ratio("etcd-catch-up", "ratio", "etcd: write latency while a stream catches up", "that without it", 2),
    Ratio("elasticsearch-resize", "ratio", "Elasticsearch: resize in place", "a rolling restart", 0.1),
    Ratio("elasticsearch-restart", "times", "Elasticsearch: rolling restart under load", "the nodes' own time"),
    Ratio("elasticsearch-shrink", "times", "Elasticsearch: drain of 1 GB", "a manual drain", 1.1),
    Ratio("copy", "ratio", "Elasticsearch: second copy of 3,000 files", "rclone"),
    Ratio("prometheus-compared", "all_configured_s_ratio", "Prometheus: configuring 100 servers", _PEER, 0.25),
    Ratio("prometheus-compared", "ready_s_ratio", "Prometheus: start of the operator", _PEER, 0.5),
    Ratio("prometheus-compared", "burst_cpu_s_ratio", "Prometheus: CPU for 100 servers", _PEER, 1),
    Ratio("prometheus-compared", "rss_end_mb_ratio", "Prometheus: memory for 100 servers", _PEER, 1),
    Ratio("prometheus-compared", "touch_p50_ms_ratio", "Prometheus: edit of a monitor", _PEER, 0.1),
    Ratio("prometheus-stall", "stall_ratio", "Prometheus: edit beside large rules", "their validation", 0.25),
    Ratio("prometheus-snapshots", "upload_ratio", "Prometheus: bytes of a second snapshot", "the new bytes", 1.1),
    Ratio("why", "healthy_ratio", "Prometheus: `triad why` on one of 500 monitors", "kubectl", 2),
    Ratio("why", "broken_ratio", "Prometheus: `triad why` on a wrong port", "kubectl", 2),
    Ratio("status", "piped_ratio", "`triad status` of 1,000 clusters", "`kubectl get`", 3),
    Ratio("status", "terminal_ratio", "`triad status` of 1,000 clusters on a terminal", "`kubectl get`", 3),
    Ratio("report", "table_ratio", "`triad report` of 1,000 clusters", "`kubectl get`", 2),
    Ratio("report", "json_ratio", "`triad report` of 1,000 clusters as JSON", "`kubectl get`", 2),
    Ratio("report", "html_ratio", "`triad report` of 1,000 clusters as HTML", "`kubectl get`", 2),
    Ratio("doctor", "many_s/few_s", "`triad doctor` of 200 clusters", "20", TENFOLD_GOAL),
    Ratio("doctor", "many_s/kubectl_s", "`triad doctor` of 200 clusters, against kubectl", "`kubectl get`", 3),
    Ratio("class-edit", "ratio", "An edit of a class with 1,000 clusters", "100", TENFOLD_GOAL),
    Ratio("class-edit", "cpu_ratio", "CPU for an edit of a class with 1,000 clusters", "100", TENFOLD_GOAL),
)


def measured(results: Mapping[str, Mapping[str, Any]]) -> dict[str, float]:
    """Return the ratios of these results, by work."""
    return {ratio.work: ratio.of(results[ratio.result]) for ratio in RATIOS if ratio.result in results}


def published(lines: list[str]) -> dict[str, float]:
    """Return the ratios in the lines of a table, by work."""
    return {found[1]: float(found[2]) for found in map(_ROW.fullmatch, lines) if found}


def ranked(values: Mapping[str, float], anchors: Mapping[str, str]) -> list[str]:
    """Return the lines of the table, worst first. `anchors` has the section of each benchmark."""
    known = (ratio for ratio in RATIOS if ratio.work in values)
    lines = list(HEADER)
    for ratio in sorted(known, key=lambda ratio: values[ratio.work] / ratio.goal, reverse=True):
        value = values[ratio.work]
        verdict = f"{value:g} (missed)" if value > ratio.goal else f"{value:g}"
        lines.append(f"| [{ratio.work}](#{anchors[ratio.result]}) | {ratio.baseline} | {verdict} | {ratio.goal:g} |")
    return lines
