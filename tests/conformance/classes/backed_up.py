"""A team whose class has a schedule, and the operator's namespace `default` with the Secrets of that class."""

from pyrage import x25519

from common.features.classes.backups.grant import recorded_grant
from common.kube.resource import NAMESPACE, SECRET
from tests.conformance.classes.test_backups import AZURE, offer
from tests.support.class_backups import HOURLY

CONTAINER = "backups-default"
FOLDER = "namespaces/default"


def offer_secrets(team):
    offer(team, "tokens.default", "namespace", {"sas-token": "sr=c&sig=signature"})
    offer(team, "root", "encryption", {"key.txt": str(x25519.Identity.generate())})


def apply_class(team, schedules=(HOURLY,), destination=AZURE, **fields):
    encryption = {} if team.name == "elasticsearch" else {"clientEncryption": {"secretName": "root"}}
    team.apply_class(
        defaults={"snapshots": list(schedules)}, backups={"destination": destination} | encryption, **fields
    )


def stored(team):
    """Return the objects that the operator itself sees in the namespace's container."""
    return team.scenario.kubernetes.buckets.objects[CONTAINER]


def prefix(team):
    return f"{FOLDER}/{team.kind.singular.removesuffix('cluster')}/{team.user.name}"


def kubernetes_id(team):
    return team.api.get(NAMESPACE, "kube-system")["metadata"]["uid"]


def granted(team):
    """Return the entries of the credentials, and of the keys if there are any."""
    found = (team.api.get(SECRET, name) for name in recorded_grant(team.resource).secret_names)
    return [secret["data"] for secret in found if secret is not None]


def is_open(team):
    return team.condition("Available") is not None and team.condition("Available").startswith("True")
