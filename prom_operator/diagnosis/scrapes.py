"""The last link of a monitor: whether its targets answer, and the likely cause of an error."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from msgspec import Struct

from common.sdk import format_names
from common.sdk.control import Diagnosis, Link
from prom_operator.diagnosis.pools import TARGETS
from prom_operator.diagnosis.scrape_job import Job

SCRAPE = Link("Scrape")
ALL_SAMPLES_DROPPED = "scrape_samples_post_metric_relabeling == 0 and scrape_samples_scraped > 0"
"""The query for the targets whose samples are all dropped."""
_MAX_ERROR_LENGTH = 300
_READY = ("__meta_kubernetes_pod_ready", "__meta_kubernetes_endpoint_ready")


class Target(Struct, frozen=True, rename="camel"):
    """An entry of /api/v1/targets. A dropped target has only its discovered labels."""

    discovered_labels: dict[str, str] = {}
    labels: dict[str, str] = {}
    scrape_pool: str = ""
    health: str = ""
    last_error: str = ""


class _Cause(NamedTuple):
    reason: str
    symptoms: tuple[str, ...]
    """Parts of the error, from Go's net and crypto packages and from Prometheus's scrape package."""
    remedy: str
    field: str = ""
    """Relative to the endpoint, unless it starts with `spec.`."""


_CAUSES = (
    _Cause(
        "SchemeMismatch",
        ("server gave HTTP response to HTTPS client", "first record does not look like a TLS handshake"),
        "The port does not use TLS. Set scheme to http.",
        "scheme",
    ),
    _Cause(
        "SchemeMismatch",
        ("HTTP status 400", 'malformed HTTP response "\\x15'),
        "The port probably expects TLS. Set scheme to https.",
        "scheme",
    ),
    _Cause(
        "CertificateNameMismatch",
        ("x509: cannot validate certificate for", "x509: certificate is valid for", "x509: certificate is not valid"),
        "Prometheus connects to an IP address. Set tlsConfig.serverName to a name in the certificate.",
        "tlsConfig.serverName",
    ),
    _Cause("TargetCertificateExpired", ("x509: certificate has expired",), "Renew the certificate of the target."),
    _Cause("CertificateNotTrusted", ("x509:",), "Set tlsConfig.ca to the CA of the target.", "tlsConfig.ca"),
    _Cause(
        "ClientCertificateRejected",
        ("tls: certificate required", "tls: bad certificate", "tls: unknown certificate authority"),
        "Set tlsConfig.cert and tlsConfig.keySecret to a client certificate that the target trusts.",
        "tlsConfig.cert",
    ),
    _Cause(
        "ConnectionRefused",
        ("connection refused",),
        "Nothing listens on that address. Check the port, and that the program listens on more than 127.0.0.1.",
    ),
    _Cause("HostNotFound", ("no such host", "server misbehaving"), "Correct the host name."),
    _Cause(
        "ScrapeTimeout",
        ("context deadline exceeded", "i/o timeout", "no route to host", "network is unreachable"),
        "Open the port to Prometheus in NetworkPolicies and firewalls. If the target is slow, raise scrapeTimeout.",
    ),
    _Cause(
        "ScrapeUnauthorized",
        ("HTTP status 401",),
        "Set credentials in authorization or basicAuth.",
        "authorization",
    ),
    _Cause(
        "ScrapeForbidden",
        ("HTTP status 403",),
        "Grant the credentials access. For Kubernetes components, that is `get` on /metrics or on nodes/metrics.",
    ),
    _Cause("PathNotFound", ("HTTP status 404",), "Set the path at which the target serves its metrics.", "path"),
    _Cause("TargetError", ("HTTP status",), "Read the log of the target."),
    _Cause(
        "LimitExceeded",
        ("limit exceeded",),
        "Drop series with metricRelabelings, or raise the limit of the monitor and the enforced one of the server.",
    ),
    _Cause(
        "NotMetrics",
        ('"text/html', 'got "<"'),
        "The target answers with a web page. Set the path and port at which it serves its metrics.",
        "path",
    ),
    _Cause(
        "ContentTypeRejected",
        ("Content-Type",),
        "Prometheus 3 requires a known Content-Type. Set spec.fallbackScrapeProtocol to PrometheusText0.0.4.",
        "spec.fallbackScrapeProtocol",
    ),
    _Cause(
        "NotMetrics",
        ("while parsing", "expected a valid start token", "strconv.ParseFloat", "does not end with # EOF"),
        "The answer is not in the Prometheus format. Check the path, and the page with `promtool check metrics`.",
        "path",
    ),
    _Cause(
        "ConnectionClosed",
        ("connection reset by peer", "EOF"),
        "The port may expect TLS, or a service mesh may require its own mutual TLS. Set scheme and tlsConfig.",
        "scheme",
    ),
    _Cause(
        "FileNotMounted",
        ("no such file or directory",),
        "Mount the file in the Prometheus with spec.secrets, or refer to a Secret instead.",
    ),
)
_UNKNOWN = _Cause("ScrapeFailed", (), "Request the URL from the Prometheus pod, and read the log of the target.")


def check_scrapes(job: Job, targets: Sequence[Target], emptied: Collection[frozenset[object]]) -> Iterator[Diagnosis]:
    """Check the active targets of a job. `emptied` has the label pairs of the results of ALL_SAMPLES_DROPPED."""
    yield TARGETS.ok(f"{job.field} has {len(targets)}: {format_names(_owners(targets), 3)}")
    up = [target for target in targets if target.health == "up"]
    by_cause: dict[_Cause, list[Target]] = {}
    for target in (target for target in targets if target.health == "down"):
        cause = next((c for c in _CAUSES if any(text in target.last_error for text in c.symptoms)), _UNKNOWN)
        by_cause.setdefault(cause, []).append(target)
    for cause, down in by_cause.items():
        yield _scrape_error(job, cause, down, len(targets), is_partial=bool(up))
    if up and all(frozenset(target.labels.items()) in emptied for target in up):
        message = "The scrapes succeed, but metric relabeling drops every sample"
        remedy = "Correct the steps. A `keep` step drops all that its regex does not match as a whole."
        yield SCRAPE.failed("SamplesDropped", message, remedy, f"{job.field}.metricRelabelings")
    elif up and not by_cause:
        yield SCRAPE.ok(f"{len(up)} of {len(targets)} targets of {job.field} are up")
    elif not by_cause:
        yield SCRAPE.not_checked(
            f"The targets of {job.field} await their first scrape", "Try again after one interval."
        )


def _scrape_error(job: Job, cause: _Cause, down: Sequence[Target], total: int, *, is_partial: bool) -> Diagnosis:
    message = f"{len(down)} of {total} targets of {job.field} are down: {down[0].last_error[:_MAX_ERROR_LENGTH]}"
    is_unready = all(any(target.discovered_labels.get(name) == "false" for name in _READY) for target in down)
    remedy = f"These pods are not ready; fix that first. {cause.remedy}" if is_unready else cause.remedy
    field = cause.field if cause.field.startswith("spec.") or not cause.field else f"{job.field}.{cause.field}"
    report = SCRAPE.warning if is_partial else SCRAPE.failed
    return report(cause.reason, message, remedy, field if job.endpoint or cause.field != "path" else "")


def _owners(targets: Sequence[Target]) -> list[str]:
    """Name the Services, or else the pods or addresses, that the targets come from."""

    def owner(target: Target) -> str:
        labels = target.discovered_labels
        for kind in ("Service", "Pod"):
            if name := labels.get(f"__meta_kubernetes_{kind.lower()}_name"):
                return f"{kind} {labels.get('__meta_kubernetes_namespace')}/{name}"
        return target.labels.get("instance", "")

    return sorted(set(map(owner, targets)))
