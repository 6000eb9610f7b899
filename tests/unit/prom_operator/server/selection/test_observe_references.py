"""Referenced Secrets are read on demand, and only the referenced keys are kept."""

import base64
import time
from typing import Any

import pytest
import yaml
from hypothesis import given
from hypothesis import strategies as st

from common.control.key import Key
from common.control.plan import Call, Plan
from common.features.certificates.generate import generate_ca, issue_certificate
from common.features.certificates.spec import Subject
from common.kube.resource import SECRET
from prom_operator.config.references import Reference
from prom_operator.server.calls import ReadReferences, WriteBindingStatus
from prom_operator.server.observe_views import REFERENCED_SECRET
from prom_operator.server.selection.observe_references import ReferenceCache, ReferencedData
from prom_operator.server.validation import REQUEUE_NOW_SECONDS
from tests.support.prom.observations import (
    EVERYTHING,
    Cluster,
    applied,
    config_text,
    find_applied,
    prometheus,
    service_monitor,
)

BASIC = {"port": "web", "basicAuth": {"username": {"name": "s", "key": "u"}, "password": {"name": "s", "key": "p"}}}
TLS = {
    "port": "web",
    "tlsConfig": {
        "ca": {"configMap": {"name": "c", "key": "ca.crt"}},
        "cert": {"secret": {"name": "s", "key": "c"}},
        "keySecret": {"name": "s", "key": "k"},
    },
}


class Reading(Cluster):
    """A cluster whose Secrets can be read."""

    def answer(self, plan: Plan, version: int = 1, /, **data: str) -> None:
        """Simulate the API server's response to the reads of a plan."""
        (call,) = calls(plan)
        assert isinstance(call, ReadReferences)
        for reference in call.references:
            metadata = {
                "name": reference.name,
                "namespace": reference.namespace,
                "uid": f"uid-{reference.name}",
                "resourceVersion": str(version),
            }
            encoded = (
                data
                if reference.source == "ConfigMap"
                else {k: base64.b64encode(v.encode()).decode() for k, v in data.items()}
            )
            import msgspec

            self.cache.store([reference], msgspec.convert({"metadata": metadata, "data": encoded}, ReferencedData))


def calls(plan: Plan) -> list[Call]:
    """Return the calls of a plan, except binding updates."""
    return [s.action for s in plan.steps if isinstance(s.action, Call) and not isinstance(s.action, WriteBindingStatus)]


def test_a_secret_is_read_first_and_nothing_is_written_meanwhile() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    plan = cluster.plan()
    assert calls(plan) == [
        ReadReferences((Reference("Secret", "default", "s", "p"), Reference("Secret", "default", "s", "u")))
    ]
    assert applied(plan) == []
    assert plan.requeue_after == REQUEUE_NOW_SECONDS
    cluster.answer(plan, u="me", p='pass"word')
    assert 'username: me\n    password: "pass\\"word"' in config_text(cluster.plan())


def test_a_value_appears_in_the_configuration_secret_only() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    cluster.answer(cluster.plan(), u="me", p="swordfish")
    plan = cluster.plan()
    reported = (plan.conditions, plan.status, plan.reasons, [s.why for s in plan.steps])
    others = [m for m in applied(plan) if m["metadata"]["name"] != "prometheus-p"]
    assert "swordfish" in config_text(plan)
    assert "swordfish" not in repr(reported) + repr(others)


def test_monitor_is_skipped_until_its_secret_exists() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor("a", endpoints=[BASIC]), service_monitor("b"))
    plan = cluster.plan()
    assert config_text(plan).count("job_name:") == 1
    condition = next(c for c in plan.conditions if c.type == "ConfigurationComplete")
    assert (condition.status, condition.reason) == ("False", "ReferenceMissing")
    assert "basicAuth.username: Secret default/s, key u" in condition.message
    cluster.secret_there("s")
    cluster.answer(cluster.plan(), u="me", p="x")
    assert config_text(cluster.plan()).count("job_name:") == 2


def test_monitor_with_a_missing_key_is_skipped() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    cluster.answer(cluster.plan(), u="me")
    assert "Secret default/s, key p" in repr(cluster.plan().conditions)


def test_deleted_secret_is_not_read_again() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    (call,) = calls(cluster.plan())
    assert isinstance(call, ReadReferences)
    cluster.cache.store(call.references, None, cluster.world.store(REFERENCED_SECRET).get("default", "s"))
    plan = cluster.plan()
    assert calls(plan) == []
    assert "ReferenceMissing" in repr(plan.conditions)
    cluster.secret_there("s", version=2)
    assert calls(cluster.plan()) == [call]


def test_secret_with_the_operators_label_is_found() -> None:
    """Some users put the same label on all their monitoring objects."""
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    labels = {"app.kubernetes.io/managed-by": "prometheus-operator"}
    metadata = {"name": "s", "namespace": "default", "uid": "uid-s", "resourceVersion": "1", "labels": labels}
    cluster.put({"apiVersion": "v1", "kind": "Secret", "metadata": metadata})
    cluster.answer(cluster.plan(), u="me", p="x")
    assert "username: me" in config_text(cluster.plan())
    observed = cluster.world.store(SECRET).get("default", "s")
    assert [k.name for k in cluster.operator.affected(SECRET, observed, observed, cluster.world)] == ["p"]


def test_a_changed_secret_is_read_again() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    cluster.answer(cluster.plan(), u="me", p="old")
    cluster.secret_there("s", version=2)
    cluster.answer(cluster.plan(), 2, u="me", p="new")
    assert "password: new" in config_text(cluster.plan())


def test_response_newer_than_the_informer_is_used() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s", version=1)
    cluster.answer(cluster.plan(), 2, u="me", p="new")
    assert calls(cluster.plan()) == []


def test_tls_files() -> None:
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[TLS]))
    cluster.secret_there("s")
    cluster.secret_there("c", kind="ConfigMap")
    ca = generate_ca("test", time.time())
    pair = issue_certificate(ca, Subject(common_name="p", client=True), time.time(), 3600)
    data = {"ca.crt": ca.certificate.decode(), "c": pair.certificate.decode(), "k": pair.key.decode()}
    cluster.answer(cluster.plan(), 1, **data)
    plan = cluster.plan()
    files = {
        n: base64.b64decode(v).decode()
        for n, v in find_applied(plan, "Secret", "prometheus-p-tls-assets-0")["data"].items()
    }
    assert files == {"1_default_c_ca.crt": data["ca.crt"], "0_default_s_c": data["c"], "0_default_s_k": data["k"]}
    assert "/etc/prometheus/certs/1_default_c_ca.crt" in config_text(plan)
    cluster.secret_there("s", 2)
    cluster.answer(cluster.plan(), 2, **{**data, "k": ca.key.decode()})
    assert "the private key does not match the certificate" in repr(cluster.plan().conditions)


def test_ca_bundle_is_parsed_as_prometheus_does() -> None:
    """Distribution bundles have non-ASCII CA names between the certificates."""
    end = {"port": "web", "tlsConfig": {"ca": {"configMap": {"name": "c", "key": "ca.crt"}}}}
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[end]))
    cluster.secret_there("c", kind="ConfigMap")
    sound = generate_ca("test", time.time()).certificate.decode()
    odd = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
    cluster.answer(cluster.plan(), **{"ca.crt": f"# Főtanúsítvány\n{odd}{sound}"})
    assert "/etc/prometheus/certs/1_default_c_ca.crt" in config_text(cluster.plan())
    cluster.secret_there("c", 2, kind="ConfigMap")
    cluster.answer(cluster.plan(), 2, **{"ca.crt": odd})
    assert "no valid PEM certificate found" in repr(cluster.plan().conditions)


def test_tls_volume_is_always_mounted() -> None:
    """Otherwise the first monitor with TLS would restart the pods."""
    plan = Cluster(prometheus()).plan()
    volumes = find_applied(plan, "StatefulSet", "prometheus-p")["spec"]["template"]["spec"]["volumes"]
    assert {
        "name": "tls-assets",
        "projected": {"sources": [{"secret": {"name": "prometheus-p-tls-assets-0", "optional": True}}]},
    } in volumes


def test_additional_scrape_configs() -> None:
    spec: dict[str, Any] = {"additionalScrapeConfigs": {"name": "s", "key": "more"}, **EVERYTHING}
    cluster = Reading(prometheus(**spec), service_monitor())
    cluster.secret_there("s")
    cluster.answer(cluster.plan(), more="- job_name: mine\n  static_configs:\n  - targets: [a:1]\n")
    assert "- job_name: mine" in config_text(cluster.plan())


@pytest.mark.parametrize("word", ["007", "1_000", "12:30", "0x1F", "1.50", ".inf", "yes", "1e3", "2026-01-01"])
def test_unquoted_scalars_keep_their_meaning_for_prometheus(word: str) -> None:
    """Prometheus reads 007 as a string in a password field, so it must not become 7."""
    cluster = Reading(prometheus(additionalScrapeConfigs={"name": "s", "key": "more"}, **EVERYTHING))
    cluster.secret_there("s")
    cluster.answer(
        cluster.plan(), more=f"- job_name: {word}\n  basic_auth: {{username: a, password: {word}}}\n  sample_limit: 5\n"
    )
    text = config_text(cluster.plan())
    assert "sample_limit: 5\n" in text
    (job,) = yaml.load(text, yaml.BaseLoader)["scrape_configs"]
    assert (job["job_name"], job["basic_auth"]["password"]) == (word, word)


@pytest.mark.parametrize(
    ("value", "written"),
    [("1e3", "1e3"), ("08", "08"), ("-.5", "-.5"), ("y", "y"), ('"y"', '"y"'), ("'08'", '"08"'), ('!!int "8"', "8")],
)
def test_go_numbers_and_booleans_stay_unquoted(value: str, written: str) -> None:
    """Python parses numbers and booleans differently, and Prometheus rejects the file if one is quoted."""
    cluster = Cluster(prometheus(additionalScrapeConfigs={"name": "s", "key": "more"}, **EVERYTHING))
    cluster.secret("s", more=f"- job_name: a\n  metrics_path: {value}\n")
    assert f"  metrics_path: {written}\n" in config_text(cluster.plan())


@pytest.mark.parametrize("value", ["!!int {a: [b]}", '!!float "[1"', '!!bool "a: b"', '!!int ""'])
def test_value_that_contradicts_its_tag_is_reported(value: str) -> None:
    """Copying it would make the whole file invalid."""
    cluster = Cluster(prometheus(additionalScrapeConfigs={"name": "s", "key": "more"}, **EVERYTHING))
    cluster.secret("s", more=f"- job_name: a\n  value: {value}\n")
    assert "invalid YAML in line 2" in cluster.plan().reasons[0].message


def test_additional_scrape_configs_can_share_an_anchor() -> None:
    spec: dict[str, Any] = {"additionalScrapeConfigs": {"name": "s", "key": "more"}, **EVERYTHING}
    cluster = Reading(prometheus(**spec))
    cluster.secret_there("s")
    jobs = (f"- {{<<: *all, job_name: j{n}}}" for n in range(200))
    cluster.answer(cluster.plan(), more="\n".join(["- &all {job_name: j, scheme: https}", *jobs]))
    assert config_text(cluster.plan()).count("scheme: https") == 201


def test_invalid_additional_scrape_configs_are_refused() -> None:
    bomb = "a0: &a0 [x]\n" + "".join(f"a{n + 1}: &a{n + 1} [{','.join([f'*a{n}'] * 10)}]\n" for n in range(9))
    endless = "- &a {job_name: x, static_configs: [*a]}"
    for text in ("{", "a: b", "- a", "- x: y", "- job_name: serviceMonitor/default/m/0", bomb, endless):
        cluster = Reading(
            prometheus(additionalScrapeConfigs={"name": "s", "key": "more"}, **EVERYTHING), service_monitor()
        )
        cluster.secret_there("s")
        cluster.answer(cluster.plan(), more=text)
        plan = cluster.plan()
        assert plan.refused, text
        assert "spec.additionalScrapeConfigs: " in plan.reasons[0].message


def test_a_missing_secret_of_the_prometheus_itself_is_refused() -> None:
    plan = Reading(prometheus(additionalScrapeConfigs={"name": "s", "key": "more"})).plan()
    assert plan.refused
    assert plan.reasons[0].code == "ReferenceMissing"


keys = st.sampled_from([Key("Prometheus", "default", n) for n in "abc"])
some_references = st.sets(
    st.builds(Reference, st.just("Secret"), st.just("default"), st.sampled_from("xyz"), st.just("k"))
)


@given(st.lists(st.tuples(keys, some_references)))
def test_cache_indexes_referrers(history: list[tuple[Key, set[Reference]]]) -> None:
    cache = ReferenceCache()
    now: dict[Key, set[Reference]] = {}
    for key, references in history:
        cache.track(key, references)
        now[key] = references
    for name in "xyz":
        desired = {key for key, references in now.items() if any(r.name == name for r in references)}
        assert cache.referrers("Secret", "default", name) == desired
    cache.retain([])
    assert not any(cache.referrers("Secret", "default", name) for name in "xyz")


def test_conditions_are_unchanged_while_secrets_are_read() -> None:
    """An operator restart rereads all credentials, which must not change the status."""
    cluster = Reading(prometheus(**EVERYTHING), service_monitor(endpoints=[BASIC]))
    cluster.secret_there("s")
    result = {"type": "Reconciled", "status": "True", "reason": "Applied", "message": "1 scrape jobs, 0 rule files"}
    cluster.put({**prometheus(**EVERYTHING), "status": {"conditions": [result]}})
    plan = cluster.plan()
    assert calls(plan)
    assert [(c.type, c.status, c.reason) for c in plan.conditions] == [
        ("Available", "False", "NoPodReady"),
        ("Reconciled", "True", "Applied"),
    ]
