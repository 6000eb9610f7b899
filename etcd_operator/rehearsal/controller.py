"""The spec that the original runs, the access of the user's check, and the declaration for the core."""

from __future__ import annotations

from msgspec.structs import replace

from common.sdk import CustomResource, World
from common.sdk.certificates import CA_BUNDLE, CERTIFICATE, PRIVATE_KEY
from common.sdk.rehearsal import CheckAccess, RehearsalApplication
from etcd_operator.api import v1_rehearsal
from etcd_operator.api.hub import hub_of
from etcd_operator.api.ports import CLIENT_PORT
from etcd_operator.api.v1 import EtcdClusterSpec
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.observe import observe_cached
from etcd_operator.cluster.observe_resources import CLUSTER_KINDS
from etcd_operator.operations.observe import blocker
from etcd_operator.rehearsal.objects import isolate
from etcd_operator.rehearsal.observe_backups import find_source, restored_backup
from etcd_operator.rehearsal.observe_data import compare, fingerprint
from etcd_operator.tls.objects import TLS_MOUNT_DIR, client_service_host, tls_path
from etcd_operator.tls.observation import TLS_OFF
from etcd_operator.workload.names import OPERATOR, image_for_version
from etcd_operator.workload.observe_pods import exited_as_nonmember, last_log_message

_CERTIFICATE_FILES = {"ETCDCTL_CACERT": CA_BUNDLE, "ETCDCTL_CERT": CERTIFICATE, "ETCDCTL_KEY": PRIVATE_KEY}
_CERTIFICATE_VOLUME = "client-tls"


def current_spec(original: CustomResource, world: World) -> EtcdClusterSpec:
    """Return the spec with the deployed release, which differs while an upgrade waits or is refused."""
    spec = hub_of(original).spec
    deployed = observe_cached(original, world).template_release
    if deployed is None or deployed[0] == parse_version(spec.version):
        return spec
    version, image = deployed
    spec = replace(spec, version=str(version))
    return spec if image_for_version(spec, version) == image else replace(spec, image=image)


def check_access(copy: CustomResource, world: World) -> CheckAccess:
    """Return the variables with which etcdctl connects to the copy as root."""
    observed = observe_cached(copy, world)
    tls = TLS_OFF if observed.stateful_set is None else observed.stateful_set.tls_config
    url = f"{tls.client_scheme}://{client_service_host(observed.key)}:{CLIENT_PORT}"
    access = CheckAccess(env=[{"name": "ETCDCTL_ENDPOINTS", "value": url}], pod_template=observed.spec.pod_template)
    if not tls.client:
        return access
    files = ({"name": name, "value": tls_path("client", file)} for name, file in _CERTIFICATE_FILES.items())
    return replace(
        access,
        env=[*access.env, *files],
        volumes=[{"name": _CERTIFICATE_VOLUME, "secret": {"secretName": tls.client}}],
        mounts=[{"name": _CERTIFICATE_VOLUME, "mountPath": f"{TLS_MOUNT_DIR}/client", "readOnly": True}],
    )


REHEARSAL_APPLICATION = RehearsalApplication(
    operator=OPERATOR,
    kind=v1_rehearsal.KIND,
    cluster_kinds=CLUSTER_KINDS,
    current_spec=current_spec,
    version=lambda spec: str(spec["version"]).removeprefix("v"),
    source=find_source,
    destinations=lambda original, source, world: filter(None, [source.restore.destination]),
    isolate=isolate,
    restored=restored_backup,
    fingerprint=fingerprint,
    compare=compare,
    check_access=check_access,
    server_error=last_log_message,
    is_expected_exit=exited_as_nonmember,
    blocker=blocker,
    failure_reasons=frozenset({"Alarm", "NoSpace", "PasswordMissing", "VersionDiffers", "VolumeFull"}),
)
