"""No condition keeps reporting a finding that the last reconcile did not check."""

import pytest

from common.control.plan import Condition, Plan, Reason, refused_plan
from common.control.reporting.status import unobserved_status
from es_operator.api import v1 as es_v1
from etcd_operator.api import v1 as etcd_v1
from prom_operator.api import alertmanager, v1_snapshot
from prom_operator.api import v1 as prom_v1
from tests.support.prom.alertmanager import BASE_CONFIG
from tests.support.prom.observations import Cluster
from tests.support.readiness import DESTINATION, ETCD_SPEC, NOW, Stored

REJECTED = refused_plan(Reason("InvalidSpec", "spec: invalid"))
SNAPSHOT = Stored(v1_snapshot.KIND, {"prometheusName": "p", "destination": DESTINATION})


def state(status, type_):
    return next((f"{c['status']} {c['reason']}" for c in status["conditions"] if c["type"] == type_), None)


@pytest.mark.parametrize(
    ("stored", "type_"),
    [
        (Stored(etcd_v1.KIND, ETCD_SPEC), "SnapshotsSucceed"),
        (Stored(es_v1.KIND, {}), "UsersAsAsked"),
        (Stored(prom_v1.KIND, {}), "ConfigurationComplete"),
        (Stored(prom_v1.KIND, {}), "Reconciled"),
        (Stored(alertmanager.KIND, {}), "Configured"),
        (SNAPSHOT, "Possible"),
    ],
)
def test_a_finding_that_is_not_checked_becomes_unknown(stored, type_):
    before = stored.reported(Plan(conditions=(Condition(type_, "False", "SecretMissing", "Create Secret s"),)))
    assert state(unobserved_status(before.resource, "It fails.", NOW), type_) == "Unknown NotObserved"
    rejected = before.reported(REJECTED)
    assert state(rejected.status, type_) == "Unknown NotObserved"
    assert "It was False (SecretMissing): Create Secret s" in str(rejected.status)
    assert rejected.reported(REJECTED, NOW + 60) == rejected


@pytest.mark.parametrize("type_", ["Configured", "Reconciled", "EarlierBackupsIgnored", "Succeeded"])
def test_a_record_that_later_reconciles_need_is_kept(type_):
    before = Stored(alertmanager.KIND, {}).reported(Plan(conditions=(Condition(type_, "True", "Because"),)))
    assert state(before.reported(REJECTED).status, type_) == "True Because"


def reconciled(stored, config=None):
    cluster = Cluster(stored.manifest)
    if config is not None:
        cluster.secret("alertmanager-db", alertmanager_yaml=config)
    return stored.reported(cluster.plan("db", kind="Alertmanager"))


def test_configured_follows_the_secret_of_an_alertmanager():
    stored = Stored(alertmanager.KIND, {})
    states = []
    for config in (None, "route: [", None, BASE_CONFIG, "route: [", None, None, BASE_CONFIG):
        stored = reconciled(stored, config)
        states.append(state(stored.status, "Configured"))
    missing = "False SecretMissing"
    used = "True AsWritten"
    kept = "True PreviousKept"
    assert states == [missing, "False NotApplied", missing, used, kept, kept, kept, used]


def test_a_pause_does_not_forget_that_an_alertmanager_was_configured():
    paused = reconciled(reconciled(Stored(alertmanager.KIND, {}), BASE_CONFIG).edited(paused=True))
    assert state(reconciled(paused.edited(paused=False)).status, "Accepted") == "False SecretMissing"
