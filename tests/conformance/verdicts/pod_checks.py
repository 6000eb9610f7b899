"""The part of the API server's checks of pods that the bad edits run into, as admission policies of the fake.

Source: kubernetes/kubernetes, pkg/apis/core/validation, and the admission plugin ServiceAccount.
"""

import re

from common.kube.errors import Forbidden
from common.kube.resource import SERVICE_ACCOUNT
from common.testing.kubernetes.admission import invalid
from common.testing.kubernetes.documents import name_of

_LABEL_VALUE = re.compile(r"[-\w.]{0,63}", re.ASCII)
_EFFECTS = ("", "NoSchedule", "PreferNoSchedule", "NoExecute")


def enforce_pod_checks(api):
    api.update_policies.append(_validate_template)
    api.policies.append(lambda new: _require_service_account(api, new))


def _validate_template(new):
    if new["kind"] == "StatefulSet":
        for error in _template_errors(new["spec"]):
            raise invalid(new, f"spec.template.spec.{error}")
    return new


def _template_errors(spec):
    pod = spec["template"]["spec"]
    volumes = {volume["name"] for volume in pod.get("volumes", ())}
    volumes.update(map(name_of, spec.get("volumeClaimTemplates", ())))
    for position, container in enumerate(pod["containers"]):
        for index, mount in enumerate(container.get("volumeMounts", ())):
            if mount["name"] not in volumes:
                yield f'containers[{position}].volumeMounts[{index}].name: Not found: "{mount["name"]}"'
    for value in pod.get("nodeSelector", {}).values():
        if not _LABEL_VALUE.fullmatch(value):
            yield f'nodeSelector: Invalid value: "{value}"'
    for index, toleration in enumerate(pod.get("tolerations", ())):
        if toleration.get("effect", "") not in _EFFECTS:
            yield f'tolerations[{index}].effect: Unsupported value: "{toleration["effect"]}"'


def _require_service_account(api, new):
    name = new["spec"].get("serviceAccountName") if new["kind"] == "Pod" else None
    if name and api.get(SERVICE_ACCOUNT, name) is None:
        cause = f'error looking up service account default/{name}: serviceaccount "{name}" not found'
        raise Forbidden(403, "Forbidden", f'pods "{name_of(new)}" is forbidden: {cause}')
    return new
