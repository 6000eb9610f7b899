"""Failed notifications, from Alertmanager's counters and its log.

The counters run from the start of a pod, and name the receiver only with a feature flag. The log has the receiver and
the error, but no first attempt that succeeds. Its text is classified and never quoted, because it can hold credentials.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from common.sdk.control import Diagnosis, Link
from prom_operator.diagnosis.routes.configuration import Configuration

NOTIFICATIONS = Link("Notifications")
REQUESTS = "alertmanager_notification_requests_total"
FAILED_REQUESTS = "alertmanager_notification_requests_failed_total"
LOG_MINUTES = 15
"""A failed notification is repeated after each group_interval, which is 5 minutes by default."""
NOTIFICATIONS_FAIL = "NotificationsFail"
_CAUSES = (
    (r"\btemplate: |execute template", "a template fails", "Correct the template, or add the file that defines it."),
    (r"status code (40[137])\b", "the service answers with HTTP {}", "Check the receiver's credentials."),
    (r"status code (\d{3})\b", "the service answers with HTTP {}", "Check the receiver's URL and settings."),
    (r"STARTTLS", "the mail server does not offer STARTTLS", "Use a port that does, or set requireTLS to false."),
    (r"x509: ", "the service's certificate is not trusted", "Set the CA and the server name in its tlsConfig."),
    (r"no such host", "the host name does not resolve", "Correct the receiver's address."),
    (r"connection refused", "the connection is refused", "Check the receiver's address and port."),
    (r"i/o timeout|deadline exceeded", "the request times out", "Check NetworkPolicies, firewalls and the proxy."),
    (r"\bEOF\b|connection reset", "the connection is closed", "Check firewalls, the proxy and the URL's scheme."),
)


class Counter(NamedTuple):
    """One sample of REQUESTS or FAILED_REQUESTS."""

    name: str
    labels: Mapping[str, str]
    value: float


class Deliveries(NamedTuple):
    """What the pods of an Alertmanager know about their notifications."""

    namespace: str
    counters: Sequence[Counter]
    logs: Mapping[str, Sequence[str]]
    """The lines of the last LOG_MINUTES, for each pod that has failures and whose log could be read."""


def diagnose_notifications(
    receivers: Iterable[str], config: Configuration, deliveries: Deliveries
) -> Iterator[Diagnosis]:
    """Yield the state of each integration of these receivers."""
    for receiver in sorted(receivers):
        for integration in config.integrations.get(receiver, ()):
            yield _integration(receiver, integration, config, deliveries)


def failing_now(receiver: str, integration: str, namespace: str, stateful_set: str) -> Diagnosis:
    """Return the verdict on a receiver whose requests were seen to keep failing. It has no numbers, which change."""
    command = f"kubectl logs -n {namespace} statefulset/{stateful_set} -c alertmanager"
    return NOTIFICATIONS.warning(
        NOTIFICATIONS_FAIL, f"The {integration} requests of {receiver} keep failing", f"For the error, run `{command}`."
    )


def _integration(receiver: str, integration: str, config: Configuration, deliveries: Deliveries) -> Diagnosis:
    counters = [
        counter
        for counter in deliveries.counters
        if counter.labels.get("integration") == integration
        and counter.labels.get("receiver_name", receiver) == receiver
    ]
    sent = int(sum(counter.value for counter in counters if counter.name == REQUESTS))
    failed = int(sum(counter.value for counter in counters if counter.name == FAILED_REQUESTS))
    subject = f"{integration} requests of {receiver}"
    if not failed:
        return NOTIFICATIONS.ok(f"No {subject} have failed" if sent else f"There were no {subject} yet")
    problem = NOTIFICATIONS.failed if failed >= sent else NOTIFICATIONS.warning
    for pod, lines in deliveries.logs.items():
        if (error := _last_error(receiver, integration, lines)) is not None:
            cause, remedy = _cause(error)
            command = f"kubectl logs -n {deliveries.namespace} {pod} -c alertmanager"
            message = f"The {subject} have failed in the last {LOG_MINUTES} minutes{cause}"
            return problem(NOTIFICATIONS_FAIL, message, f"{remedy} For the error, run `{command}`.".lstrip())
    users = config.users_of(integration)
    if users == [receiver] or any("receiver_name" in counter.labels for counter in counters):
        message = f"{failed} of {sent} {subject} have failed since the counters were reset"
        remedy = "Search the log of the Alertmanager's pods for the receiver."
        return (NOTIFICATIONS.warning if failed >= sent else NOTIFICATIONS.note)(NOTIFICATIONS_FAIL, message, remedy)
    if deliveries.logs:
        return NOTIFICATIONS.ok(f"The log shows no failed {subject} in the last {LOG_MINUTES} minutes")
    return NOTIFICATIONS.not_checked(
        f"{failed} of {sent} {integration} requests have failed, but {len(users)} receivers share these counters",
        "Read the Alertmanager's log, or add receiver-name-in-metrics to its spec.enableFeatures.",
    )


def _last_error(receiver: str, integration: str, lines: Sequence[str]) -> str | None:
    """Return the error of the last attempt in a logfmt or JSON log, unless a retry succeeded or a reload ended it."""
    name = re.escape(receiver)
    about = re.compile(
        rf'\breceiver"?[=:]"?{name}"?[ ,].*\bintegration"?[=:]"?{integration}\[|(?:"|; ){name}/{integration}\[\d+\]: '
    )
    for line in reversed(lines):
        if "Notify" in line and (found := about.search(line)):
            if "Notify success" in line:
                return None
            if "failed" in line and "context canceled" not in line:
                return re.split(r'\berr"?[=:]', line[found.end() :], maxsplit=1)[-1].split("; ")[0]
    return None


def _cause(error: str) -> tuple[str, str]:
    """Return the end of the message, and the remedy."""
    for pattern, cause, remedy in _CAUSES:
        if found := re.search(pattern, error):
            return f": {cause.format(*found.groups())}", remedy
    return "", ""
