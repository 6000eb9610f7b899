"""The operator image, and the registry mirror and pull secrets that apply to pod templates. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping

from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.resources.fields import SUBDOMAIN_PATTERN
from common.version import VERSION

MIRROR_VARIABLE = "TRIAD_REGISTRY_MIRROR"
PULL_SECRETS_VARIABLE = "TRIAD_IMAGE_PULL_SECRETS"

_DOCKER_HUB = ("docker.io", "index.docker.io")
_MIRRORED = (*_DOCKER_HUB, "quay.io", "docker.elastic.co")
_MIRROR = re.compile(r"[a-z0-9]+([-.]+[a-z0-9]+)*(:[0-9]+)?(/[a-z0-9]+([-._]+[a-z0-9]+)*)*")
_POD_TEMPLATE_PATHS = {
    "StatefulSet": ("spec", "template"),
    "Deployment": ("spec", "template"),
    "Job": ("spec", "template"),
    "CronJob": ("spec", "jobTemplate", "spec", "template"),
}


class Registry(Struct, frozen=True, kw_only=True):
    """Where pods pull their images from. Rewriting is idempotent, and the default changes nothing."""

    mirror: str = ""
    pull_secrets: tuple[str, ...] = ()
    operator_image: str = ""

    @classmethod
    def from_environment(cls, environment: Mapping[str, str]) -> Registry:
        """Read the operator's settings. Raises ValueError, naming the variable."""
        mirror = environment.get(MIRROR_VARIABLE, "").removesuffix("/")
        if mirror and not (_MIRROR.fullmatch(mirror) and _is_host(mirror.partition("/")[0])):
            # The value is not repeated: it may be a URL with a password.
            raise ValueError(
                f"{MIRROR_VARIABLE} must be a registry host with an optional port and path, "
                "such as registry.example.com:5000/mirror"
            )
        names = environment.get(PULL_SECRETS_VARIABLE, "").replace(",", " ").split()
        if not all(re.match(SUBDOMAIN_PATTERN, name) for name in names):
            raise ValueError(f"{PULL_SECRETS_VARIABLE} must list names of Secrets, such as registry-login,mirror-login")
        own = environment.get(IMAGE_VARIABLE) or DEFAULT_OPERATOR_IMAGE
        return cls(mirror=mirror, pull_secrets=tuple(dict.fromkeys(names)), operator_image=own)

    def image(self, image: str) -> str:
        """Replace the registry of an image with the mirror, if it is one in which the applications are published."""
        if not self.mirror or self._provides(image):
            return image
        host, _, path = image.partition("/")
        if not path or not _is_host(host):
            host = _DOCKER_HUB[0]
            path = image
        if host in _DOCKER_HUB and "/" not in path:
            path = f"library/{path}"
        return f"{self.mirror}/{path}" if host in _MIRRORED else image

    def pod_template(self, template: JsonMapping) -> JsonMapping:
        """Rewrite the images, and add the pull secrets if the pod uses the mirror or the operator image.

        Malformed parts of a user's podTemplate are kept, so that the API server reports them.
        """
        if not (self.mirror or self.pull_secrets) or not isinstance(template.get("spec"), Mapping):
            return template
        spec = dict(template["spec"])
        images: list[str] = []
        for field in ("initContainers", "containers"):
            if isinstance(spec.get(field), list):
                spec[field] = [{**c, "image": self.image(c["image"])} if _has_image(c) else c for c in spec[field]]
                images += (container["image"] for container in spec[field] if _has_image(container))
        present = spec.get("imagePullSecrets") or []
        if self.pull_secrets and isinstance(present, list) and any(map(self._provides, images)):
            references = ({"name": name} for name in self.pull_secrets)
            spec["imagePullSecrets"] = present + [reference for reference in references if reference not in present]
        return {**template, "spec": spec}

    def manifest(self, manifest: JsonMapping) -> JsonDict:
        """Rewrite the pod template of an object, if its kind has one."""
        path = _POD_TEMPLATE_PATHS.get(manifest["kind"])
        return dict(manifest if path is None else self._rewrite_at(manifest, path))

    def _rewrite_at(self, value: JsonMapping, path: tuple[str, ...]) -> JsonMapping:
        if not path:
            return self.pod_template(value)
        return {**value, path[0]: self._rewrite_at(value[path[0]], path[1:])}

    def _provides(self, image: str) -> bool:
        """Whether the image is mirrored or the operator's, with any tag: pod templates outlive operator upgrades."""
        mirrored = bool(self.mirror) and image.startswith(f"{self.mirror}/")
        return mirrored or _repository(image) == _repository(self.operator_image)


def _repository(image: str) -> str:
    return re.sub(r":[^:/]*$", "", image.partition("@")[0])


def _is_host(component: str) -> bool:
    """Whether the first component of an image is a host. Runtimes read anything else as a Docker Hub account."""
    return "." in component or ":" in component or component == "localhost"


def _has_image(container: object) -> bool:
    return isinstance(container, Mapping) and isinstance(container.get("image"), str) and bool(container["image"])


IMAGE_VARIABLE = "TRIAD_IMAGE"
"""Set in each operator's Deployment to the image of that Deployment."""
DEFAULT_OPERATOR_IMAGE = f"ghcr.io/triad-dev/triad:{VERSION}"


def image_tag(image: str) -> str:
    """Return the part of an image that neither a registry mirror nor a policy that pins digests changes."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2]
