"""Each part of the source's pods reaches the new pods or is reported."""

from __future__ import annotations

import re

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.control.verdict import condition_findings
from etcd_operator.analyze import analyze
from etcd_operator.live_import.differences import differences
from etcd_operator.workload.flags import env_var_name
from tests.support.etcd.imports import checking, importing, variables, with_source_pod
from tests.support.etcd.observations import applied

TUNED = {
    "ETCD_QUOTA_BACKEND_BYTES": "4294967296",
    "ETCD_AUTO_COMPACTION_MODE": "revision",
    "ETCD_AUTO_COMPACTION_RETENTION": "1000",
    "ETCD_HEARTBEAT_INTERVAL": "500",
    "ETCD_ELECTION_TIMEOUT": "2500",
    "ETCD_MAX_REQUEST_BYTES": "10485760",
    "ETCD_SNAPSHOT_COUNT": "5000",
}
WORDS = st.text("abc", min_size=1, max_size=4)
FLAGS = st.sampled_from(["max-txn-ops", "heartbeat-interval", "cipher-suites", "snapshot-count", "log-format"]) | WORDS


def blocking(observed):
    return {difference.name for difference in differences(observed) if difference.blocks}


def template(env):
    return {"spec": {"containers": [{"name": "etcd", "env": variables(env)}]}}


@given(
    settings=st.dictionaries(FLAGS, st.tuples(st.sampled_from(["env", "=", " "]), st.sampled_from(["", "200", "300"]))),
    fields=st.sets(WORDS),
)
def test_random_settings_are_on_the_new_pods_or_reported(settings, fields):
    env = {env_var_name(flag): "300" for flag, (form, _) in settings.items() if form == "env"}
    args = " ".join(f"--{flag}{form}300" for flag, (form, _) in settings.items() if form != "env").split()
    ours = {env_var_name(flag): value for flag, (_, value) in settings.items() if value}
    pod = {**dict.fromkeys(fields, "set"), "initContainers": [{"name": name} for name in fields]}
    mounts = [{"name": name, "mountPath": f"/{name}"} for name in fields]
    observed = importing("abc", learner="c", podTemplate=template(ours))
    observed = with_source_pod(observed, env, pod, args=args, volumeMounts=mounts)

    plan = analyze(observed)
    reported = {entry.partition(":")[0] for entry in plan.status["import"]["differences"]}
    running = applied(observed, "StatefulSet", ["db"])["spec"]["template"]["spec"]["containers"][0]["env"]
    for name in map(env_var_name, settings):
        assert ({"name": name, "value": "300"} in running) != (name in reported)
    assert {prefix + name for name in fields for prefix in ("", "/", "initContainers/")} <= reported
    assert reported <= {finding.message.partition(":")[0] for finding in condition_findings(plan.conditions)}


def test_remedies_resolve_the_differences():
    observed = with_source_pod(checking(), TUNED)
    assert blocking(observed) == set(TUNED)
    assert analyze(observed).steps == ()
    remedies = [re.search(r"spec\.etcd\.(\w+) to (.*)", difference.message) for difference in differences(observed)]
    corrected = with_source_pod(checking(etcd={found[1]: yaml.safe_load(found[2]) for found in remedies}), TUNED)
    assert differences(corrected) == []
    assert analyze(corrected).steps


@pytest.mark.parametrize(
    ("container", "name"),
    [
        ({"env": {"ETCD_CLIENT_CERT_AUTH": "true"}}, "ETCD_CLIENT_CERT_AUTH"),
        ({"env": {"ETCD_DISASTER_RECOVERY": "yes"}}, "ETCD_DISASTER_RECOVERY"),
        ({"env": {"ETCD_CFG_UNKNOWN": "hunter2"}}, "ETCD_UNKNOWN"),
        ({"command": ["/bin/etcd", "--config-file", "/etc/etcd.yaml"]}, "ETCD_CONFIG_FILE"),
        ({"command": ["sh", "-c", "etcd hunter2"]}, "command"),
        ({"envFrom": [{"secretRef": {"name": "more"}}]}, "envFrom"),
        ({"volumeMounts": [{"name": "file", "mountPath": "/opt/bitnami/etcd/conf/"}]}, "/opt/bitnami/etcd/conf"),
    ],
)
def test_difference_blocks_the_cutover_until_it_is_ignored_but_not_an_abort(container, name):
    def plan(**request):
        return analyze(with_source_pod(importing("abc", learner="c", request=request), **container))

    assert plan(cutover=True).reasons[0].code == "ImportBlocked"
    assert "hunter2" not in str(plan())
    assert plan(cutover=True, ignore=[name]).reasons[0].code == "CuttingOver"
    assert plan(abort=True).reasons[0].code == "ImportAborting"


@pytest.mark.parametrize(
    ("name", "theirs", "ours", "blocks"),
    [
        ("ETCD_MAX_TXN_OPS", "256", "1024", False),
        ("ETCD_AUTO_COMPACTION_RETENTION", "1", "60m", False),
        ("ETCD_AUTH_TOKEN", "jwt,priv-key=/a,ttl=10m", "jwt,ttl=10m,priv-key=/b", False),
        ("ETCD_AUTH_TOKEN", "jwt,priv-key=/a,ttl=1h", "jwt,priv-key=/a,ttl=10m", True),
    ],
)
def test_values_are_compared_by_their_meaning(name, theirs, ours, blocks):
    observed = checking(podTemplate=template({name: ours}), auth={"rootPasswordSecret": {"name": "root"}})
    assert bool(blocking(with_source_pod(observed, {name: theirs}))) is blocks


def test_source_without_pods_is_imported_but_not_checked():
    plan = analyze(checking())
    assert plan.steps
    assert ("SourceNotChecked", False) in [(found.reason, found.error) for found in condition_findings(plan.conditions)]
