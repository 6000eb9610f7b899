"""The client certificates of EtcdUser resources."""

from __future__ import annotations

from common.sdk.certificates import Subject
from common.sdk.workload import object_metadata
from etcd_operator.api.v1_security import IssuerReference
from etcd_operator.cluster.observation import Observation
from etcd_operator.tls.objects import issuance_fields
from etcd_operator.users.observation import EtcdAccount
from etcd_operator.workload.names import Manifest, object_labels


def user_subject(account: EtcdAccount) -> Subject:
    """Return the subject of a user's certificate. etcd's HTTP gateway refuses one that has a common name."""
    if account.spec.has_password:
        return Subject(common_name="", organization=account.username, client=True)
    return Subject(common_name=account.username, client=True)


def user_certificate_name(cluster: str, username: str) -> str:
    """Return the name of a user's Certificate and its Secret, in the cluster's namespace."""
    return f"{cluster}-user-{username.rpartition('.')[2]}"


def user_certificate(observed: Observation, account: EtcdAccount, issuer: IssuerReference) -> Manifest:
    """Return the cert-manager Certificate. The labels of its Secret requeue the users after a renewal."""
    name = user_certificate_name(observed.key.name, account.username)
    labels = object_labels(observed.key)
    subject = user_subject(account)
    identity: Manifest = {"commonName": subject.common_name}
    if not subject.common_name:  # cert-manager then requires an alternative name
        identity = {"subject": {"organizations": [subject.organization]}, "uris": [f"urn:triad:{account.username}"]}
    return {
        "apiVersion": "cert-manager.io/v1",
        "kind": "Certificate",
        "metadata": object_metadata(observed.key.namespace, name, labels, observed.owner),
        "spec": {
            **identity,
            "secretName": name,
            "secretTemplate": {"labels": labels},
            **issuance_fields(subject, observed.spec.tls.validity, issuer),
        },
    }
