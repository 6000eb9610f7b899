"""Which Kubernetes cluster gets the folder of a namespace."""

import json
from types import SimpleNamespace

import pytest

from common.features.backups.formats.manifest import Owner
from common.features.backups.lineage import site
from common.features.backups.lineage.model import Branch
from common.features.classes.backups.credentials import withdrawn
from common.features.classes.backups.folder import operator_site
from common.features.classes.backups.owner import Claimant, Decision, after_decision, were_written_here
from common.kube.config import ClientConfig


def claimant(here="a", names="", class_name="EtcdClass standard"):
    return Claimant(kubernetes_cluster=here, site="new-ca", uid="me", decision=Decision(class_name, names))


def history(**sites_by_uid):
    owners = {uid: Owner(namespace="shop", name="db", uid=uid) for uid in sites_by_uid}
    return [Branch(owner=owners[uid], site=one) for uid, sites in sites_by_uid.items() for one in sites]


@pytest.mark.parametrize(
    ("histories", "is_own"),
    [
        pytest.param([], True, id="empty"),
        pytest.param([history(lost=["new-ca"])], True, id="a lost namespace"),
        pytest.param([history(me=["old-ca"]), history(gone=["old-ca"])], True, id="a new CA since the last backup"),
        pytest.param([history(other=["old-ca", "new-ca"], gone=["old-ca"])], True, id="a neighbor saw both CAs"),
        pytest.param([history(me=["new-ca"], production=["elsewhere"])], False, id="a test of production"),
        pytest.param([history(me=["new-ca"]), history(production=["elsewhere"])], False, id="another name"),
        pytest.param([history(me=["new-ca"]), []], False, id="no site"),
    ],
)
def test_a_folder_without_a_record_is_claimed_only_with_backups_from_here(histories, is_own):
    assert were_written_here(histories, claimant()) is is_own


def test_classes_that_disagree_do_not_take_a_folder_in_turn():
    record = after_decision(None, claimant("a", "a", "ElasticsearchClass standard"))
    askers = [
        claimant("b", "b"),
        claimant("a", "b"),
        claimant("a", None, "ElasticsearchClass standard"),
        claimant("a", "a", "ElasticsearchClass standard"),
        claimant("b", "a", "ElasticsearchClass standard"),
    ]
    for asker in askers * 2:
        record = after_decision(record, asker)
        assert record.kubernetes_cluster == "b"


def test_a_handover_outlasts_its_field():
    record = after_decision(after_decision(None, claimant("b", "b")), claimant("b"))
    assert (record.kubernetes_cluster, record.decided, record.used_decisions) == ("b", True, ())


def test_the_operator_computes_the_site_that_its_jobs_record(tmp_path, monkeypatch):
    (ca := tmp_path / "ca.crt").write_text("the CA")
    monkeypatch.setattr(site, "ROOT_CA_FILE", ca)
    client = SimpleNamespace(access=ClientConfig(server="https://kubernetes.invalid", ca_file=str(ca)))
    assert operator_site(client) == site.local_site() != ""


def test_a_withdrawn_google_key_is_well_formed_and_names_no_account():
    data = withdrawn({"credentials.json": b'{"client_email": "db@example.com", "private_key": "k"}', "ca.crt": b"ca"})
    assert json.loads(data["credentials.json"]) == {"client_email": "withdrawn@triad.invalid", "private_key": "k"}
    assert withdrawn(data) == data
