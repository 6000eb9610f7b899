"""Checks that images can be pulled. Only nodes reach the registry, so the evidence is in pods and events."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from typing import TYPE_CHECKING

from common.cli.doctor.findings import Check, Finding, count, join_first
from common.cli.doctor.survey import Namespace, all_containers, container_statuses, name_of

if TYPE_CHECKING:
    from common.cli.api import Object

IMAGES = Check("Images")
PULL_FAILURES = frozenset(
    {
        "ErrImagePull",
        "ImagePullBackOff",
        "ErrImageNeverPull",
        "ImageInspectError",
        "InvalidImageName",
        "RegistryUnavailable",
        "SignatureValidationFailed",
    }
)
PULL_SECRET_TYPES = ("kubernetes.io/dockerconfigjson", "kubernetes.io/dockercfg")
_FIX = "Correct the image or version, or give the pods a pull Secret or a registry mirror."


def check_images(namespace: Namespace, probed: Collection[str]) -> Iterator[Finding]:
    """Check the images and pull Secrets of pods and workloads. `probed` are the images that doctor's own Jobs ran."""
    specs = list(namespace.pod_specs())
    yield from judge_images(namespace.name, specs, namespace.events, probed)
    users = defaultdict(list)
    for found, spec in specs:
        for reference in spec.get("imagePullSecrets", ()):
            users[reference.get("name")].append(_label(found))
    for application, defaults in namespace.survey.job_defaults.items():
        for name in defaults.pull_secrets:
            users[name].append(f"future {application.title} pods")
    for name in filter(None, users):
        secret = namespace.secret(name)
        if secret is None or secret.get("type") not in PULL_SECRET_TYPES:
            problem = "does not exist" if secret is None else f"has type {secret.get('type')}, which kubelets ignore"
            remedy = f"Create it with `kubectl -n {namespace.name} create secret docker-registry {name}`."
            yield IMAGES.warning(f"Pull Secret {name} of {join_first(users[name], 2)} {problem}", remedy)


def judge_images(
    namespace: str, specs: Sequence[tuple[Object, Object]], events: Sequence[Object], probed: Collection[str]
) -> Iterator[Finding]:
    """Judge each image by the containers that use it."""
    users = defaultdict(list)
    failing = defaultdict(list)
    pulled = set(probed)
    for found, spec in specs:
        statuses = container_statuses(found)
        for container in all_containers(spec):
            image = container.get("image", "")
            status = statuses.get(container["name"], {})
            users[image].append(_label(found))
            if (waiting := status.get("state", {}).get("waiting", {})).get("reason") in PULL_FAILURES:
                failing[image].append((_label(found), waiting.get("message") or waiting["reason"]))
            elif status.get("imageID"):
                pulled.add(image)
    for image, names in users.items():
        # The event has the cause, and outlives the pod of a Job that ran out of time.
        causes = [e["message"] for e in events if e.get("message", "").startswith(f'Failed to pull image "{image}"')]
        if image in failing:
            pods = join_first((pod for pod, _ in failing[image]), 2)
            yield IMAGES.failed(f"{pods} cannot pull {image}: {_cause((causes or [failing[image][0][1]])[-1])}", _FIX)
        elif image not in pulled and causes:
            yield IMAGES.failed(
                f"{join_first(names, 2)} needs {image}, whose last pull failed: {_cause(causes[-1])}", _FIX
            )
        elif image not in pulled:
            scheduled = all(name.startswith("CronJob ") for name in names)
            remedy = (
                f"Run `triad backup -n {namespace} NAME` to try it now."
                if scheduled
                else f"Run triad doctor -n {namespace} again once a pod starts."
            )
            yield IMAGES.not_checked(f"No pod has pulled {image}, which {names[-1]} will need", remedy)
    if working := (pulled & users.keys()) - failing.keys():
        yield IMAGES.ok(f"{count(len(working), 'image')} pulled")
    elif not users:
        yield IMAGES.not_checked(
            "No pod or workload exists yet", f"Run triad doctor -n {namespace} again after creating a cluster."
        )


def _cause(message: str) -> str:
    """Drop the prefixes in which the kubelet and the runtime repeat the image."""
    return message.rpartition('": ')[2]


def _label(found: Object) -> str:
    return f"{found['kind']} {name_of(found)}"
