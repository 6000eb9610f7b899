"""Reads what a running Alertmanager knows: its configuration, alerts, silences and failed notifications."""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property

import msgspec

from common.sdk import POD, SECRET, SERVICE, ApiError
from common.sdk.cli import value
from common.sdk.doctor import Unreadable
from common.sdk.kube import parse_samples
from prom_operator.api.alertmanager import DEFAULT_VERSION
from prom_operator.cli.why.inspection import Server
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.file_access import GENERATED_KEY
from prom_operator.config.errors import ConfigError
from prom_operator.config.published import published_text
from prom_operator.config.version import parse
from prom_operator.diagnosis.routes.configuration import STATUS_PATH, Configuration, loaded_text, read_configuration
from prom_operator.diagnosis.routes.muting import Alert, Silence
from prom_operator.diagnosis.routes.notifications import FAILED_REQUESTS, LOG_MINUTES, REQUESTS, Counter, Deliveries
from prom_operator.diagnosis.routes.senders import Destination, ServiceSpec
from prom_operator.server.names import ALERTMANAGER

MAX_LOG_LINES = 5000
_RECEIVED = "alertmanager_alerts_received_total"


class RunningAlertmanager:
    """One Alertmanager. Each property is read once, and raises Unreadable."""

    def __init__(self, server: Server) -> None:
        self.server = server
        self._answers: dict[str, dict[str, bytes] | str] = {}

    @cached_property
    def context(self) -> AlertmanagerContext:
        """The settings that affect its routes."""
        spec = self.server.spec
        if (version := parse(spec.version or DEFAULT_VERSION)) is None:
            raise Unreadable(f"The version of {self.server.ref} is invalid")
        strategy = spec.alertmanager_config_matcher_strategy.type
        namespace = self.server.ref.namespace
        return AlertmanagerContext(
            namespace=namespace, version=version, strategy=strategy, features=spec.enable_features
        )

    @cached_property
    def loaded(self) -> dict[str, Configuration]:
        """The configuration of each ready pod."""
        texts = {pod: loaded_text(body) for pod, body in self._ask_all(STATUS_PATH).items()}
        configurations = {text: self._read(text) for text in set(texts.values())}
        return {pod: configurations[text] for pod, text in texts.items()}

    @cached_property
    def configuration(self) -> Configuration:
        """The configuration of a pod. If none answers, it is the one that the operator has generated."""
        try:
            return next(iter(self.loaded.values()))
        except Unreadable:
            with suppress(Unreadable):
                name = ALERTMANAGER.config_secret(self.server.ref.name)
                secret = self.server.reads.get(SECRET, self.server.ref.namespace, name)
                return self._read(published_text(msgspec.json.encode(value(secret, dict, "data")), GENERATED_KEY))
            raise

    @cached_property
    def firing(self) -> list[Alert]:
        """The alerts that are firing, including the muted ones."""
        return self.server.ask_json(list[Alert], "/api/v2/alerts")[0]

    @cached_property
    def silences(self) -> list[Silence]:
        """The silences in any state."""
        return self.server.ask_json(list[Silence], "/api/v2/silences")[0]

    @cached_property
    def deliveries(self) -> Deliveries:
        """The counters of all pods, because any of them may send a notification, and the logs of those that fail."""
        counters = []
        logs = {}
        for pod, page in self._ask_all("/metrics").items():
            samples = parse_samples(page, (REQUESTS, FAILED_REQUESTS), None)
            counters += [Counter(sample.name, sample.labels, sample.value) for sample in samples]
            if any(sample.name == FAILED_REQUESTS and sample.value for sample in samples):
                with suppress(ApiError):
                    logs[pod] = self._log(pod)
        return Deliveries(self.server.ref.namespace, counters, logs)

    @cached_property
    def destination(self) -> Destination:
        """How a Prometheus can find it."""
        ref = self.server.ref
        listed = self.server.reads.by_namespace(SERVICE, ref.namespace).get(ref.namespace, ())
        services = {item["metadata"]["name"]: msgspec.convert(item["spec"], ServiceSpec) for item in listed}
        received = None
        with suppress(Unreadable):
            pages = self._ask_all("/metrics").values()
            received = int(sum(sample.value for page in pages for sample in parse_samples(page, [_RECEIVED])))
        return Destination(ref, self.server.spec, self.server.ready_pods[0]["metadata"]["labels"], services, received)

    def _ask_all(self, path: str) -> dict[str, bytes]:
        if path not in self._answers:
            try:
                pods = [pod["metadata"]["name"] for pod in self.server.ready_pods]
                self._answers[path] = {pod: self.server.ask_pod(pod, path) for pod in pods}
            except Unreadable as error:
                self._answers[path] = str(error)
        if isinstance(answers := self._answers[path], str):
            raise Unreadable(answers)
        return answers

    def _read(self, text: str) -> Configuration:
        try:
            return read_configuration(text, self.context)
        except ConfigError as error:
            raise Unreadable(f"Cannot read the routes of {self.server.ref}: {error.message}") from None

    def _log(self, pod: str) -> list[str]:
        query = {"container": "alertmanager", "sinceSeconds": str(LOG_MINUTES * 60), "tailLines": str(MAX_LOG_LINES)}
        body = self.server.reads.api.request("GET", POD.path(self.server.ref.namespace, pod, "log"), query=query)
        return body.decode(errors="replace").splitlines()
