"""Which tests run where. Every test file belongs to one CI stage or release slice, and a few slices repeat some."""

from dataclasses import replace

from deploy.local.builds import (
    NEWEST_ALERTMANAGER,
    NEWEST_PROMETHEUS,
    OLDER_ALERTMANAGER,
    OLDER_PROMETHEUS_OPERATOR,
    OLDER_PROMETHEUSES,
)
from tests.stages.runner import Stage

OLDER_PROMETHEUS_BUILDS = tuple(f"prometheus-{version}" for version in OLDER_PROMETHEUSES)
NEWEST_BUILDS = (f"prometheus-{NEWEST_PROMETHEUS}", f"alertmanager-{NEWEST_ALERTMANAGER}")
OLDER_RELOADER = f"config-reloader-{OLDER_PROMETHEUS_OPERATOR}"
RELEASED_BUILDS = ("prometheus-3.5.0", f"alertmanager-{OLDER_ALERTMANAGER}", OLDER_RELOADER)
"""The default versions of the release 41a4e2e."""
ENFORCER = "kube-network-policies"
UPSTREAM_BUILDS = ("prometheus-operator", f"prometheus-operator-{OLDER_PROMETHEUS_OPERATOR}")


def _files(folder: str, subjects: str) -> tuple[str, ...]:
    return tuple(f"tests/{folder}/test_{subject}.py" for subject in subjects.split())


def _e2e(name: str, folder: str, subjects: str, builds: tuple[str, ...] = ()) -> Stage:
    files = _files(f"e2e/{folder}", subjects)
    return Stage(name, f"make e2e TESTS='{' '.join(files)}'", files, builds=(ENFORCER, *builds))


def _production(release: str) -> Stage:
    command = f"make production-test KUBERNETES={release}"
    tests = ("tests/production", "tests/smoke")
    return Stage(f"production-{release}", command, tests, builds=(ENFORCER, f"kubernetes-{release}"))


def _nodes(name: str, subjects: str) -> Stage:
    files = _files("e2e/nodes", subjects)
    return Stage(name, f"make nodes-test TESTS='{' '.join(files)}'", files)


def _simulations(name: str, seeds: int, *applications: str) -> Stage:
    output = tuple(f"^{application}: {seeds} seeds of 100 steps .*; 0 broke" for application in applications)
    return Stage(name, f"make world SEEDS={seeds} ARGS='{' '.join(applications)}'", output=output)


OFFLINE_TESTS = ("tests/unit", "tests/world", "tests/conformance")
"""The marker `rare` divides them between CI and the release gate."""
INTEGRATION_FOLDERS = ("chart", "cli", "control", "es", "etcd", "kube", "prom", "resources", "snapshot", "tenancy")

COMPILED_APPLICATION_TESTS = (
    *_files("integration/etcd", "auth_ownership certificates learner_probe membership one_way_partition"),
    *_files("integration/etcd", "cloned_users rehearsal_data users"),
    *_files("integration/prom", "alert_scenarios alertmanager_delivery alertmanager_pods alerts amtool each_field"),
    *_files("integration/prom", "handwritten pods_start promql promtool reloads replica_choice snapshot_formats"),
    *_files("integration/prom", "route_matching snapshot_logs snapshot_program template_files undelivered verdicts"),
    *_files("integration/prom", "backfill refresh scrape_causes why_rules"),
    *_files("integration/snapshot", "backup bad_links bucket_options contract copies copies_scheduled encryption"),
    *_files("integration/snapshot", "etcd_lineage full_bucket identity import_source leaderless listing login"),
    *_files("integration/snapshot", "mixed_versions object_lock odd_objects rclone replay_choose replay_file"),
    *_files("integration/snapshot", "replay_histories restore restore_shown search small_volume standby"),
    *_files("integration/snapshot", "standby_encrypted stream stream_backlog stream_timelines successor"),
    *_files("integration/snapshot", "confinement drill folder_owner history key_restore most_recent prune"),
)
COMPILED_CHART_TEST = "tests/integration/chart/test_kube_prometheus_stack.py"
COMPILED_TESTS = (*COMPILED_APPLICATION_TESTS, COMPILED_CHART_TEST)
"""The files in which CI runs Debian's etcd, Prometheus or Alertmanager, or defers a test marked `compiled`."""

CI = (
    Stage(
        "lint",
        "make lint",
        output=(
            "^All checks passed",
            r"^\d+ files already formatted",
            "^Success: no issues found",
            r"^Contracts: \d+ kept, 0 broken",
            "Found 0 errors in 2 files",
        ),
    ),
    Stage("site", "make site", output=("^No issues found", "^Build finished in ")),
    Stage("test", "make test", OFFLINE_TESTS),
    Stage(
        "integration",
        "make integration",
        tests=(
            *(f"tests/integration/{folder}" for folder in INTEGRATION_FOLDERS),
            *_files("integration/faults", "container core kubelet"),
        ),
        may_defer=COMPILED_TESTS,
    ),
    Stage("smoke", "make smoke", ("tests/smoke",)),
    replace(_simulations("simulations", 100, "etcd", "es"), background=True),
)

RELEASE = (
    Stage(
        "compiled",
        "KUBECONFIG=$(make -s cluster PARTS=control-plane) && export KUBECONFIG"
        f" && .venv/bin/python -m pytest -n 4 --dist loadfile {' '.join(COMPILED_APPLICATION_TESTS)}"
        f" && .venv/bin/python -m pytest {COMPILED_CHART_TEST}",
        COMPILED_TESTS,
        builds=("fake-gcs-server",),
    ),
    Stage("readme", "make readme-test", ("tests/readme",)),
    Stage("quickstart", "make quickstart-test", _files("manual", "quickstart")),
    Stage("emergencies", "make emergencies-test", ("tests/manual/emergencies",)),
    Stage("installation", "make install-test", ("tests/installation",)),
    Stage("package", "make package-test", _files("package", "etcd")),
    Stage(
        "released-sdk",
        ".venv/bin/python -m pytest -s tests/package/test_released_sdk.py",
        _files("package", "released_sdk"),
    ),
    Stage(
        "dependencies",
        ".venv/bin/python -m pytest -s tests/package/test_dependencies.py",
        _files("package", "dependencies"),
        builds=("fake-gcs-server",),
    ),
    Stage("upgrade", "make upgrade-test", ("tests/upgrade",), builds=RELEASED_BUILDS),
    Stage(
        "released-backups",
        ".venv/bin/python -m pytest tests/integration/released_backups",
        ("tests/integration/released_backups",),
    ),
    Stage("handover", "make handover-test", ("tests/handover",), builds=(*UPSTREAM_BUILDS, OLDER_RELOADER)),
    Stage("openshift", "make openshift-test", ("tests/openshift",)),
    _production("1.30"),
    _production("1.37"),
    Stage("old-kubernetes", "make old-kubernetes-test", ("tests/old_kubernetes",), builds=("kubernetes-1.30",)),
    _e2e("resize", "resize", "etcd elasticsearch"),
    Stage("argo-cd", "make gitops-test", _files("gitops", "argo_cd"), builds=(ENFORCER,)),
    Stage("flux", "make gitops-test GITOPS=flux", _files("gitops", "flux"), builds=(ENFORCER, "flux")),
    _e2e("velero", "recreation", "velero", ("velero",)),
    Stage("promises", "make e2e E2E=promises", _files("e2e", "all_three"), builds=(ENFORCER,)),
    _e2e("etcd-clusters", "etcd", "etcd coreos_cases remediation maintenance forward learners"),
    _e2e("etcd-backup-security", "etcd", "snapshots restore tls auth data_safety"),
    _e2e("etcd-point-in-time", "etcd", "continuous point_in_time api_server"),
    _e2e("etcd-keys", "cli", "history"),
    _e2e("etcd-operations", "operations", "etcd"),
    _e2e("etcd-rehearsal", "rehearsal", "etcd"),
    _e2e("etcd-rehearsal-cases", "rehearsal", "etcd_obstacles etcd_sources"),
    _e2e("rehearsal-isolation", "rehearsal", "isolation"),
    _e2e("etcd-standby", "operations", "standby failover"),
    _e2e("es-operations", "operations", "elasticsearch"),
    _e2e("prom-operations", "operations", "prometheus"),
    _e2e("etcd-clients", "clients", "etcd"),
    _e2e("etcd-import", "etcd", "import"),
    _e2e("etcd-enable-tls", "etcd", "enable_tls"),
    _e2e("etcd-upgrades", "etcd", "upgrade legacy_versions under_load"),
    _e2e("etcd-class-rollout", "etcd", "class_rollout"),
    _e2e("cert-manager", "certificates", "etcd elasticsearch", ("cert-manager",)),
    _e2e("es-clusters", "es", "clusters extras"),
    _e2e("es-backup-security", "es", "snapshots security data_safety"),
    _e2e("es-s3", "es", "s3_access restore"),
    _e2e("es-recovery", "es", "recovery"),
    _e2e("es-rehearsal", "rehearsal", "es"),
    _e2e("es-takeover", "es", "takeover_stopped takeover_pod takeover_certificates takeover"),
    _e2e("es-helm-uninstall", "es", "helm_uninstall"),
    Stage(
        "helm-releases",
        ".venv/bin/python -m pytest tests/integration/helm_releases",
        ("tests/integration/helm_releases",),
    ),
    _e2e("es-clients", "clients", "elasticsearch"),
    _e2e("es-config", "es", "config options node_attributes"),
    Stage(
        "es-releases", ".venv/bin/python -m pytest tests/integration/es_releases", ("tests/integration/es_releases",)
    ),
    _e2e("es-upgrades", "es", "upgrade"),
    _e2e("es-load", "es", "figures"),
    _e2e("opensearch", "es", "opensearch"),
    _e2e("prom-servers", "prom", "prom agent alertmanager snapshots data_safety reloads"),
    _e2e("prom-recovery", "prom", "recovery"),
    _e2e("prom-rehearsal", "rehearsal", "prometheus", ("prometheus-2.53.3",)),
    _e2e(
        "prom-stack",
        "prom",
        "thanos kube_prometheus kubelet_service",
        ("thanos", "node-exporter", "kube-state-metrics"),
    ),
    _e2e("prom-upgrades", "prom", "upgrade", OLDER_PROMETHEUS_BUILDS),
    Stage(
        "prom-releases",
        ".venv/bin/python -m pytest tests/integration/prom_releases",
        ("tests/integration/prom_releases",),
        builds=(*OLDER_PROMETHEUS_BUILDS, *NEWEST_BUILDS, f"alertmanager-{OLDER_ALERTMANAGER}", "thanos"),
    ),
    Stage(
        "prom-rollouts",
        "CONTROLLER_GATES=MaxUnavailableStatefulSet=true .venv/bin/python -m pytest tests/integration/prom_rollouts",
        ("tests/integration/prom_rollouts",),
    ),
    Stage("stack-install", ".venv/bin/python -m pytest tests/integration/stack", ("tests/integration/stack",)),
    _e2e("alerts", "alerts", "delivery"),
    _e2e("sdk-example", "examples", "postgres postgres_recovery"),
    _e2e("sdk-installed", "examples", "installed postgres_rehearsal"),
    _e2e("cli-report", "cli", "report"),
    Stage("report-page", ".venv/bin/python -m pytest tests/browser", ("tests/browser",)),
    _e2e("cli-installed", "cli", "installed"),
    _e2e("cli-plan", "cli", "plan_etcd plan_elasticsearch plan_prometheus plan_secrets"),
    _e2e("cli-commands", "cli", "backups connect copies doctor etcd_defaults ready status"),
    _e2e("recreation", "recreation", "etcd elasticsearch prometheus"),
    _e2e("lost-namespace", "recreation", "lost_namespace"),
    _e2e("two-losses", "recreation", "two_losses"),
    _e2e("history", "recreation", "history"),
    _e2e("lifecycle", "recreation", "lifecycle"),
    _e2e("prune", "recreation", "prune"),
    _e2e("two-teams", "recreation", "two_teams"),
    _e2e("destinations", "recreation", "destinations"),
    Stage("bad-links", ".venv/bin/python -m pytest -s tests/integration/bad_links", ("tests/integration/bad_links",)),
    _e2e("copies", "recreation", "copies"),
    Stage(
        "watched-namespaces",
        ".venv/bin/python -m pytest tests/integration/namespaces",
        ("tests/integration/namespaces",),
    ),
    Stage(
        "full-disks",
        "make e2e PROFILE=production E2E=alone TESTS=tests/e2e/full_disks",
        ("tests/e2e/full_disks",),
    ),
    _nodes("nodes", "cluster etcd rebalancing prometheus"),
    _nodes("es-nodes", "elasticsearch local_volumes"),
    _nodes("node-defaults", "defaults"),
    _nodes("es-detection", "fast_detection"),
    Stage("parity", "make parity", ("tests/parity",), ("configurations: 0 differ",), UPSTREAM_BUILDS),
    Stage("verdicts", ".venv/bin/python -m pytest -s tests/integration/verdicts", ("tests/integration/verdicts",)),
    Stage("denials", ".venv/bin/python -m pytest tests/integration/denials", ("tests/integration/denials",)),
    _e2e("denied-writes", "denials", "each_write job_quota"),
    Stage("faults", "make faults", _files("integration/faults", "etcd elasticsearch jobs")),
    _simulations("etcd-simulations", 5000, "etcd"),
    _simulations("etcd-migration-simulations", 500, "etcd-import", "etcd-tls"),
    _simulations("es-simulations", 5000, "es"),
    Stage("rare", "make rare", OFFLINE_TESTS),
    Stage(
        "conformance",
        "TRIAD_TIMINGS=during,with,after .venv/bin/python -m pytest -n auto --dist worksteal"
        " tests/conformance/test_pairs.py tests/conformance/postgres/test_pairs.py",
        output=(r"\d+ passed in",),
    ),
    Stage("mutations", "make mutations", output=(r"^(\d+) mutations: \1 caught",)),
    Stage("histories", "make histories", output=("^histories: 32 passed, 0 failed",)),
    *(Stage(f"storm-{number}", "make storms RUNS=1", output=('after each fault": "held"',)) for number in (1, 2, 3)),
)

GATE = (
    "rare",
    "compiled",
    "readme",
    "quickstart",
    "emergencies",
    "package",
    "dependencies",
    "upgrade",
    "released-backups",
    "released-sdk",
    "full-disks",
    "lost-namespace",
    "etcd-standby",
    "etcd-operations",
    "prom-operations",
    "es-releases",
    "sdk-example",
    "prom-rollouts",
    "watched-namespaces",
)
"""The slices of `make release-gate`, whose goal is two hours. docs/development/testing.md has the reasons."""
