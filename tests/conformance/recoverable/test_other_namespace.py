"""A clone or a successor names a cluster of another namespace, and gets its data only while that one consents."""

import json
from random import Random

import pytest

from common.features.classes.backups.keeper import CHECK_SECONDS
from common.testing.kubernetes.documents import condition_of
from tests.conformance.recoverable.life import open_life
from tests.conformance.recoverable.neighbor import REFERENCE, Production
from tests.conformance.recoverable.test_recoverable import APPLICATIONS, operator_namespace
from tests.conformance.test_objectives import with_the_replicated_application

__all__ = ["operator_namespace", "with_the_replicated_application"]
ETCD = pytest.mark.parametrize("life", ["etcd"], indirect=True)


@pytest.fixture(params=APPLICATIONS)
def life(request, tmp_path):
    with open_life(APPLICATIONS[request.param], tmp_path, Random(request.param)) as opened:
        opened.git.class_name = None
        opened.sync()
        yield opened


def apply(life, **restore_from):
    life.git.name = "db"
    life.git.restore_from = restore_from
    life.sync()


def assert_waits(life, text):
    def message():
        return condition_of(life.adapter.user.cluster, "EarlierBackupsIgnored").get("message", "")

    life.expect(f"It does not say {text}", lambda: text in message())
    life.wait(60)
    assert life.adapter.read() is None


def assert_gets_data_of(life, production):
    life.written = set(production.values)
    life.await_data()
    life.is_writing = True


def test_a_clone_needs_consent_and_then_has_a_history_of_its_own(life):
    production = Production(life)
    production.share_with("preview")
    apply(life, clone=REFERENCE)
    assert_waits(life, "production/orders does not share its backups with namespace default")
    assert production.tokens_in_default() == []

    production.share_with("preview, default")
    assert "shared with namespace default, preview" in production.access_message
    assert_gets_data_of(life, production)
    life.expect("The clone keeps an access that it does not need", lambda: not production.tokens_in_default())

    production.share_with("")
    life.wait(200)
    assert life.written > production.values
    assert life.lose_if_green(200)


def test_a_moved_cluster_starts_once_its_predecessor_is_gone(life):
    production = Production(life)
    production.share_with("default")
    apply(life, predecessor=REFERENCE)
    assert_waits(life, "Waiting for the deletion of production/orders")
    assert production.tokens_in_default() == ["reader"]

    production.delete()
    assert_gets_data_of(life, production)
    assert life.lose_if_green(200)


@ETCD
def test_the_consent_outlives_the_cluster(life):
    production = Production(life)
    production.share_with("default")
    production.delete()
    life.wait(600)
    apply(life, predecessor=REFERENCE)
    assert_gets_data_of(life, production)


@ETCD
def test_a_withdrawal_ends_the_access_and_outlives_the_cluster(life):
    production = Production(life)
    production.share_with("default")
    apply(life, predecessor=REFERENCE)
    life.expect("It gets no access", production.tokens_in_default)

    production.share_with("")
    assert life.wait(CHECK_SECONDS, lambda: not production.tokens_in_default())
    production.delete()
    life.wait(300)
    assert_waits(life, "does not share its backups")
    assert production.tokens_in_default() == []


@ETCD
def test_a_token_that_can_write_is_not_handed_out(life):
    production = Production(life)
    production.offer("tokens.production.read-only", "sr=c&sp=racwdl&sig=writer")
    production.share_with("default")
    apply(life, clone=REFERENCE)
    assert_waits(life, "permits only reading and listing")
    assert production.tokens_in_default() == []


@ETCD
def test_a_namesake_in_another_kubernetes_cluster_cannot_consent_for_the_owner(life):
    production = Production(life)
    owner = json.dumps({"kubernetesCluster": "00000000-0000-4000-8000-000000000001"}).encode()
    life.kubernetes.buckets.objects["gold-production"]["namespaces/production/.folder-owner.json"] = owner
    production.share_with("default")
    apply(life, clone=REFERENCE)
    assert_waits(life, "belongs to Kubernetes cluster")
    assert production.tokens_in_default() == []
    assert not any(".readers" in key for key in production.stored)


@ETCD
def test_a_name_that_does_not_exist_gets_the_same_answer_as_a_refusal(life):
    apply(life, clone="production/unknown")
    assert_waits(life, "production/unknown does not share its backups with namespace default")


def test_a_clone_needs_no_class_and_no_schedule_of_its_own(life):
    production = Production(life)
    production.share_with("default")
    life.git.class_name = ""
    life.git.schedules = {}
    apply(life, clone=REFERENCE)
    assert_gets_data_of(life, production)


def test_without_a_class_a_moved_cluster_reads_with_its_own_credentials(life):
    life.git.class_name = ""
    production = Production(life)
    production.delete()
    apply(life, predecessor=REFERENCE)
    assert_gets_data_of(life, production)
    assert life.lose_if_green(200)
