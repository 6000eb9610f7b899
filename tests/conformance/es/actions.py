"""What only the users of Elasticsearch request."""

import json
from functools import partial

from common.control.admission import OperationType as Type
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.secret_annotations import REMOVE_PREVIOUS_CA, ROTATE_CA
from common.features.certificates.spec import Subject
from common.kube.resource import NODE, POD, SECRET, STATEFUL_SET
from common.testing.conformance.actions import members_of
from common.testing.conformance.user import ANNOTATIONS, UserAction
from common.testing.kubernetes.documents import at, condition_of, name_of
from es_operator.cli import APPLICATION
from tests.conformance.es.jobs import PRIVATE
from tests.conformance.es.nodes import CERTIFICATE_VOLUMES
from tests.support.es import sources

GROUP = "db-es-all"
KEYS = {"access-key": "a", "secret-key": "s"}
YEAR_SECONDS = 365 * 86400.0
SOURCE_START_SECONDS = 240.0
ADOPTION_SECONDS = 60.0


def own_actions():
    return {
        "restore": UserAction(partial(_restore, "backups"), (Type.RESTORE,)),
        "restore-with-ca": UserAction(_restore_with_ca, (Type.RESTORE, Type.RESTART)),
        "bad-setting": UserAction(
            partial(_set_unknown_setting, "1"),
            (Type.REPAIR, Type.RESTART),
            under_way=lambda user: condition_of(user.cluster, "ElasticsearchStarts"),
            lift=partial(_set_unknown_setting, None),
            lift_order=-2,
        ),
        "rebalance": UserAction(
            lambda user: user.edit({"spec": {"rebalancing": "Move"}}), (Type.REBALANCE,), prepare=_crowd_masters
        ),
        "takeover": UserAction(_take_over, (Type.TAKEOVER, Type.RESTART), lift=_commit, creates=True),
    }


def _restore(bucket, user):
    source = {"destination": {"bucket": bucket, "prefix": "archive", "secretName": bucket}}
    user.run(APPLICATION.restore, {"clusterName": user.name, "source": source})


def _restore_with_ca(user):
    """The nodes restart before this restore, in order to trust the bucket."""
    if user.kubernetes.api.get(SECRET, PRIVATE) is None:
        ca = generate_ca("bucket", user.kubernetes.now, YEAR_SECONDS)
        user.apply(sources.secret(PRIVATE, {}, {**KEYS, "ca.crt": ca.certificate}), plan=False)
    _restore(PRIVATE, user)


def _set_unknown_setting(value, user):
    user.edit({"spec": {"config": {"no.such.setting": value}}})


def _crowd_masters(user):
    api = user.kubernetes.api
    first, second, _ = members_of(user)
    others = [name_of(node) for node in api.all(NODE) if name_of(node) != first.manifest["spec"]["nodeName"]]
    for name in others:
        api.patch(NODE, name, {"spec": {"unschedulable": True}})
    api.delete(POD, second.name)
    user.session.wait(ADOPTION_SECONDS, lambda: user.kubernetes.pods.get(second.name) not in (None, second))
    for name in others:
        api.patch(NODE, name, {"spec": {"unschedulable": None}})
    user.session.settle()


def _take_over(user):
    """Start a source that matches the manifest, unless the cluster exists already."""
    if user.cluster is not None:
        return
    for manifest in _source(user):
        user.apply(manifest, plan=False)
    user.session.wait(SOURCE_START_SECONDS)
    user.set("pod-labels", {"app": GROUP})
    # With this, the previous CA can be removed on request instead of after a day.
    user.annotate(ROTATE_CA, at(user.manifest, *ANNOTATIONS, ROTATE_CA) or "rotation-0")
    user.annotate(REMOVE_PREVIOUS_CA, at(user.manifest, *ANNOTATIONS, ROTATE_CA))
    spec = {
        "takeover": {"transportSecret": "source"},
        "tls": {"mode": "Secrets", "httpSecret": "source"},
        "auth": {"elasticPasswordSecret": {"name": "source", "key": "password"}},
    }
    user.edit({"spec": spec})
    user.submit()
    user.session.wait(ADOPTION_SECONDS, lambda: user.kubernetes.api.owned(STATEFUL_SET, user.cluster))


def _source(user):
    """Return a stand-in for a release of Elastic's chart."""
    now = user.kubernetes.now
    ca = generate_ca("source", now, YEAR_SECONDS)
    leaf = issue_certificate(
        ca, Subject(common_name=GROUP, names=(GROUP,), server=True, client=True), now, YEAR_SECONDS
    )
    files = {"tls.crt": leaf.certificate, "tls.key": leaf.key, "ca.crt": ca.certificate, "password": sources.PASSWORD}
    settings = {
        "cluster.name": user.name,
        "cluster.initial_master_nodes": [f"{GROUP}-{ordinal}" for ordinal in range(user.get("size"))],
        "xpack.security.transport.ssl.enabled": "true",
    }
    config = "".join(f"{name}: {json.dumps(value)}\n" for name, value in settings.items())
    container = {
        "image": sources.IMAGE.replace(sources.VERSION, user.get("version")),
        "env": sources.variables({"node.name": "${HOSTNAME}", "cluster.name": user.name}),
        "volumeMounts": [{"name": "data", "mountPath": f"{sources.HOME}/data"}],
    }
    volumes = [{"name": name, "secret": {"secretName": "source"}} for name in CERTIFICATE_VOLUMES.values()]
    volumes.append({"name": "config", "configMap": {"name": "source", "items": [{"key": "yml", "path": "yml"}]}})
    labels = {"app": GROUP, "release": "source", "chart": "elasticsearch"}
    pod = {"volumes": volumes}
    stateful_set = sources.stateful_set(
        GROUP, labels, {"app": GROUP}, container, pod, service_name=GROUP, claim="data", replicas=user.get("size")
    )
    claim = stateful_set["spec"]["volumeClaimTemplates"][0]["spec"]
    claim["resources"]["requests"]["storage"] = user.get("storage-size")
    claim["storageClassName"] = user.get("storage-class")
    config_map = sources.make("ConfigMap", "source", {}, data={"yml": config})
    return [sources.secret("source", {}, files), config_map, stateful_set]


def _commit(user):
    """An upgrade is rejected until the commit, so it is reverted first, as the status asks."""
    if at(user.manifest, "spec", "takeover") is None:
        return
    version = user.get("version")
    if condition_of(user.cluster, "Accepted").get("reason") == "TakeoverUnfinished":
        user.set("version", user.cluster["status"]["version"])
    user.edit({"spec": {"takeover": {"commit": True}}})
    if user.get("version") != version:
        user.session.expect(lambda: "" if condition_of(user.cluster, "TakenOver")["status"] == "True" else "no commit")
        user.set("version", version)
