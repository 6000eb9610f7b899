"""Decides what goes into the archive, and keeps the index of what does not."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from common.cli.doctor.findings import as_data
from common.cli.doctor.operators import deployment_name, installations, installed
from common.cli.doctor.profile import profile_of
from common.cli.doctor.run import run_checks
from common.cli.doctor.survey import Namespace, Survey, Unreadable, all_fields, name_of
from common.cli.errors import CommandError
from common.cli.features.cluster import Cluster
from common.cli.status.causes import event_time, oldest_first
from common.cli.status.detail import describe
from common.cli.status.explain import explain
from common.cli.support_bundle import logs
from common.cli.support_bundle.archive import Archive, new_tar
from common.cli.support_bundle.redaction import Redactor, without_quoted_output
from common.kube import resource as kinds
from common.kube.errors import ApiError
from common.kube.resource import CORE_EVENT, RESOURCE_QUOTA
from common.resources.kind import Kind
from common.resources.schema import Schema, structural_schema
from common.text import timestamp
from common.version import VERSION
from common.workload.names import APPLICATION_LABEL

if TYPE_CHECKING:
    from common.cli.api import Object

OWNED = (
    kinds.STATEFUL_SET, kinds.DEPLOYMENT, kinds.POD, kinds.PVC, kinds.SERVICE, kinds.DISRUPTION_BUDGET,
    kinds.NETWORK_POLICY, kinds.JOB, kinds.CRON_JOB, kinds.CONFIG_MAP, kinds.SECRET,
)  # fmt: skip
MAX_ARCHIVE_BYTES = 256 << 20
"""No further log is added once the members have this size."""
ALWAYS_OMITTED = (
    "The data of Secrets, and of ConfigMaps other than the operators' own state",
    "managedFields, and the values of annotations, environment variables, arguments, headers, settings and unknown"
    " fields unless they are known to be harmless",
    "The user, path and query of URLs",
    "Bucket access, because its check creates a Job",
)


class Bundle:
    """The contents of one archive. All objects are redacted before anything is written, to learn their secrets."""

    def __init__(self, survey: Survey, *, with_logs: bool) -> None:
        self._survey = survey
        self._with_logs = with_logs
        self._redactor = Redactor()
        self._documents: dict[tuple[str, ...], Any] = {}
        self._logs: dict[logs.Log, bool] = {}
        """Whether each is an operator's."""
        self._truncated: list[str] = []
        self.omitted: dict[str, list[str]] = {}
        """What is missing, by reason."""

    @property
    def has_logs(self) -> bool:
        """Whether the archive has the output of any container."""
        return bool(self._logs)

    def write(self, path: Path) -> int:
        """Write the archive and return the number of its files."""
        with new_tar(path) as tar:
            self._collect()
            archive = Archive(tar, self._redactor.scrubber())
            for name, document in self._documents.items():
                archive.add_data(name, document)
            for log, of_operator in self._logs.items():
                with self._optional("/".join(log.path)):
                    self._write_log(archive, log, of_operator=of_operator)
            archive.add_data(("index",), self._index(list(archive.files)))
        return len(archive.files)

    def _collect(self) -> None:
        survey = self._survey
        if survey.unlisted:
            self.omitted["You may not list these kinds"] = survey.unlisted
        for namespace in survey.namespaces:
            self._namespace(namespace)
        operators = self._operators()
        with self._optional("StorageClasses"):
            for found in survey.by_namespace(kinds.STORAGE_CLASS, None).get("", ()):
                self._add(found)
        kubernetes = survey.api.json("GET", "/version")["gitVersion"]
        self._documents["versions",] = {"triad": VERSION, "kubernetes": kubernetes, "operators": operators}
        self._documents["doctor",] = without_quoted_output(as_data(run_checks(survey, jobs=False)))

    def _namespace(self, namespace: Namespace) -> None:
        with_logs = self._learn_secrets(namespace.name)
        names = {cluster.name for cluster in namespace.clusters}
        for application in installed(self._survey):
            operator = application.operator()
            for kind in (kind for kind in (*operator.kinds, *operator.dependents) if kind.storage):
                if kind.key not in self._survey.unlisted:
                    with self._optional(kind.key):
                        names |= self._custom_resources(namespace, kind, dependent=kind in operator.dependents)
        for resource in (*OWNED, RESOURCE_QUOTA):
            with self._optional(resource.plural):
                for found in namespace.all(resource) if resource == RESOURCE_QUOTA else namespace.owned(resource):
                    self._add(found)
                    names.add(name_of(found))
                    if resource == kinds.POD and with_logs:
                        self._logs |= dict.fromkeys(logs.logs_of(found), False)
        with self._optional("events"):
            events = oldest_first(namespace.all(CORE_EVENT))
            self._documents["namespaces", namespace.name, "events"] = list(_event_rows(events, names))
        for cluster in namespace.clusters:
            self._summarize(cluster)

    def _learn_secrets(self, namespace: str) -> bool:
        """Return whether the output of a namespace's containers may be included."""
        try:
            for secret in self._survey.by_namespace(kinds.SECRET, namespace).get(namespace, ()):
                self._redactor.learn_secret(secret)
            reason = "" if self._with_logs else "Excluded with --no-logs"
        except Unreadable as error:
            reason = f"{error}, so their values could not be removed"
        if reason:
            self._omit(f"logs and termination messages in namespace {namespace}", reason)
        self._redactor.termination_messages = not reason
        return not reason

    def _custom_resources(self, namespace: Namespace, kind: Kind, *, dependent: bool) -> set[str]:
        """Add the resources of a kind and return their names. With NAME, those are the cluster and what names it."""
        clusters = namespace.clusters
        added = set()
        for found in namespace.all(kind.resource):
            redacted = self._redactor.object(found, _spec_schema(kind))  # other clusters' passwords are secrets too
            if kind.family == "cluster" and not dependent:
                related = any(c.object["metadata"]["uid"] == found["metadata"]["uid"] for c in clusters)
            else:
                values = [name_of(found), *(value for _, value in all_fields(found.get("spec")))]
                related = dependent or any(cluster.name in values for cluster in clusters)
            if related or not self._survey.reference:
                self._documents["namespaces", namespace.name, kind.key, name_of(found)] = redacted
                added.add(name_of(found))
        return added

    def _summarize(self, cluster: Cluster) -> None:
        for command, read in (("status", describe), ("why", explain)):
            with self._optional(f"{command} of {cluster}"):
                path = ("namespaces", cluster.namespace, command, f"{cluster.kind.names[0]}-{cluster.name}")
                self._documents[path] = without_quoted_output(read(self._survey.api, cluster))

    def _operators(self) -> dict[str, list[str]]:
        """Add the Deployments, pods and logs of the operators, and return their images."""
        survey = self._survey
        images = dict[str, list[str]]()
        for application in installed(survey):
            name = deployment_name(application)
            with self._optional(name):
                for found in (i for i in installations(survey, application) if i.watches(survey.scope)):
                    images.setdefault(name, []).append(found.container["image"])
                    with_logs = self._learn_secrets(found.namespace)
                    self._add(found.deployment)
                    pods = survey.by_namespace(kinds.POD, found.namespace, f"{APPLICATION_LABEL}={name}")
                    for pod in pods.get(found.namespace, ()):
                        self._add(pod)
                        self._logs |= dict.fromkeys(logs.logs_of(pod) if with_logs else (), True)
        return {deployment_name(a): [defaults.image] for a, defaults in survey.job_defaults.items()} | images

    def _add(self, found: Object) -> None:
        namespace = found["metadata"].get("namespace")
        state_keys = [key for application in self._survey.applications for key in profile_of(application).state_keys]
        path = (*(("namespaces", namespace) if namespace else ()), found["kind"], name_of(found))
        self._documents[path] = self._redactor.object(found, state_keys=state_keys)

    def _write_log(self, archive: Archive, log: logs.Log, *, of_operator: bool) -> None:
        if sum(archive.files.values()) > MAX_ARCHIVE_BYTES:
            raise Unreadable("The archive has reached its size limit; collect one namespace or cluster")
        text, truncated = logs.read_log(self._survey.api, log)
        scope = self._survey.scope
        archive.add_log(log.path, logs.only_namespace(text, scope) if of_operator and scope else text)
        if truncated:
            self._truncated.append("/".join(log.path))

    def _index(self, files: Sequence[str]) -> dict[str, Any]:
        return {
            "created": timestamp(self._survey.api.now()),
            "namespaces": [namespace.name for namespace in self._survey.namespaces],
            "clusters": [f"{cluster.namespace}/{cluster}" for cluster in self._survey.clusters],
            "omitted": [{"reason": reason, "items": items} for reason, items in self.omitted.items()],
            "alwaysOmitted": ALWAYS_OMITTED,
            "truncatedLogs": self._truncated,
            "files": files,
        }

    @contextmanager
    def _optional(self, what: str) -> Iterator[None]:
        try:
            yield
        except (Unreadable, CommandError, ApiError) as error:
            self._omit(what, str(error))

    def _omit(self, what: str, reason: str) -> None:
        if what not in (items := self.omitted.setdefault(reason, [])):
            items.append(what)


@cache
def _spec_schema(kind: Kind) -> Schema:
    # A receiver has free text in dozens of declared fields, so its names alone are kept.
    return {} if kind.resource.kind == "AlertmanagerConfig" else structural_schema(kind.spec)


def _event_rows(events: Sequence[Object], names: set[str]) -> Iterator[dict[str, Any]]:
    """Yield the events of the named objects, and of the pods, PVCs and Jobs that were named after them."""
    prefixes = tuple(f"{name}-" for name in names)
    for event in events:
        involved = event["involvedObject"]
        if (name := involved.get("name", "")) in names or name.startswith(prefixes):
            yield {
                "time": event_time(event),
                "object": f"{involved.get('kind')}/{name}",
                **{field: event.get(field, "") for field in ("type", "reason", "message")},
                "count": (event.get("series") or event).get("count", 1),
            }
