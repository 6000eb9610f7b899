"""A real Alertmanager does not deliver an alert, and `triad why` names the cause."""

import asyncio
from collections.abc import Iterator
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
import yaml

from common.cli.doctor.survey import Survey
from common.cli.errors import CommandError
from prom_operator.cli.why import inspection
from prom_operator.cli.why.survey import check_effects
from prom_operator.server.effects.observe_notifications import NotificationEffects
from prom_operator.server.observe_api import PodApi
from prom_operator.server.reloads.observe_reloader import Listener
from tests.integration.prom.delivery import ENDPOINT, Delivery
from tests.support.ports import free_port
from tests.support.prom.observations import alertmanager_config
from tests.support.prom.routes import STACK_CONFIG, route, webhook
from tests.support.waiting import eventually

pytestmark = [pytest.mark.compiled, pytest.mark.timeout(1500)]  # without a cache, Alertmanager is built first

DOWN = {"alertname": "Down", "namespace": "shop", "severity": "critical"}


@pytest.fixture
def stack(tmp_path: Path, monkeypatch) -> Iterator[Delivery]:
    with ExitStack() as cleanup:
        delivery = Delivery(tmp_path, cleanup)
        monkeypatch.setattr(inspection, "get_from_pod", delivery.get_from_pod)
        yield delivery


def team(stack, top, *receivers, namespace="shop", name="team", **spec):
    """Build an AlertmanagerConfig. A receiver that is only a name sends to the webhook's path of that name."""
    built = [webhook(r, f"{stack.webhook.url}/{r}") if isinstance(r, str) else r for r in receivers or ["pager"]]
    return alertmanager_config(name, {"route": {**top, "groupWait": "0s"}, "receivers": built, **spec}, namespace)


def problems(checks):
    return [(check.result, check.reason) for check in checks if check.is_problem or check.result == "not checked"]


def with_reason(checks, reason):
    (found,) = [check for check in checks if check.reason == reason]
    return found


def test_healthy_stack_has_no_finding(stack):
    children = [route("null", "alertname=~Watchdog|InfoInhibitor"), route("pager", "zone!=a", "severity=critical")]
    stack.start(
        team(stack, route("chat", "team!=b", "alertname=~.+", routes=children), "pager", "chat", {"name": "null"})
    )
    stack.start_prometheus(DOWN)
    assert stack.delivered() == {("pager", "Down")}
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == []
    for reference, namespace in (("alertmanagerconfig/team", "shop"), ("alertmanager/a", "default")):
        checks = stack.why(reference, namespace, DOWN)
        assert problems(checks) == []
        assert "The alert goes to the receiver shop/team/pager (webhook)" in [check.message for check in checks]


def test_base_configuration_has_no_finding(stack):
    base = team(stack, route("pager", routes=[route("pager", "namespace=other")]), namespace="default", name="base")
    stack.start(base, team(stack, route("pager")), alertmanagerConfiguration={"name": "base"})
    assert problems(stack.why("alertmanagerconfig/base")) == []


def test_route_for_another_namespace(stack):
    """kube-prometheus #1540."""
    stack.start(team(stack, route("pager", "namespace=shop"), namespace="default"))
    stack.fire(DOWN)
    assert stack.delivered() == set()
    checks = stack.why("alertmanagerconfig/team")
    assert problems(checks) == [("failed", "RouteNeverMatches")]
    assert "Move the AlertmanagerConfig to namespace shop" in checks[-1].remedy


def test_alert_without_a_namespace_label(stack):
    """kube-prometheus #850."""
    watchdog = {"alertname": "Watchdog"}
    stack.start(team(stack, route("pager", "alertname=Watchdog"), namespace="default"))
    stack.fire(watchdog)
    assert stack.delivered() == set()
    checks = stack.why("alertmanagerconfig/team", alert=watchdog)
    assert problems(checks) == [("failed", "RestrictedToNamespace")]
    checks = stack.why("alertmanager/a", alert=watchdog)
    assert problems(checks) == [("failed", "AlertDiscarded")]
    assert with_reason(checks, "RestrictedToNamespace").message.endswith("but the alert has no namespace")


def test_receivers_without_a_route(stack):
    """prometheus-operator #3819."""
    config = team(stack, route("pager"))
    del config["spec"]["route"]
    stack.start(config)
    stack.fire(DOWN)
    assert stack.delivered() == set()
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("failed", "RouteMissing")]


def test_child_route_in_the_syntax_of_alertmanager(stack):
    """prometheus-operator #3936 and #4822."""
    stack.start(team(stack, route("pager", routes=[{"receiver": "pager", "match": {"severity": "critical"}}])))
    stack.fire(DOWN)
    assert stack.delivered() == set()
    checks = stack.why("alertmanagerconfig/team", "shop")
    assert problems(checks) == [("failed", "InvalidRoute")]
    assert checks[-1].field.startswith("spec.route.routes[0]")


def test_pattern_in_an_equality_matcher(stack):
    """prometheus-operator #4963."""
    base = yaml.safe_load(STACK_CONFIG)
    base["route"]["routes"].append({"receiver": "jobs", "match": {"alertname": ".*Job.*"}, "group_wait": "0s"})
    base["receivers"].append({"name": "jobs", "webhook_configs": [{"url": f"{stack.webhook.url}/jobs"}]})
    stack.start(base=yaml.safe_dump(base))
    stack.fire({"alertname": "KubeJobFailed"})
    assert stack.delivered() == set()
    checks = stack.why("alertmanager/a", alert={"alertname": "KubeJobFailed"})
    assert problems(checks) == [("failed", "AlertDiscarded")]
    assert 'jobs requires alertname=".*Job.*"' in with_reason(checks, "PatternComparedLiterally").message


def test_shadowed_route(stack):
    children = [route("null", "severity=~critical|warning"), route("pager", "severity=critical")]
    stack.start(team(stack, route("null", routes=children), "pager", {"name": "null"}))
    stack.fire(DOWN)
    assert stack.delivered() == set()
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("warning", "RouteShadowed")]
    assert with_reason(stack.why("alertmanagerconfig/team", "shop", DOWN), "AlertTakenEarlier").field.endswith("[1]")


def test_doctor_lists_only_the_problems(stack):
    stack.start(team(stack, route("pager")), team(stack, route("pager", "namespace=billing"), name="lost"))
    findings = list(check_effects(Survey(stack.api, None)))
    assert [finding.result for finding in findings] == ["warning", "ok"]
    assert findings[0].message.startswith("alertmanagerconfig/lost: The route to pager can match no alert")


def test_receiver_in_the_syntax_of_alertmanager(stack):
    stack.start(team(stack, route("pager"), {"name": "pager", "webhook_configs": [{"url": stack.webhook.url}]}))
    stack.fire(DOWN)
    assert stack.delivered() == set()
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("warning", "ReceiverEmpty")]


def test_configuration_that_is_not_loaded(stack):
    """prometheus-operator #1554."""
    stack.start(team(stack, route("pager", "severity=page")))
    stack.generate(team(stack, route("pager", "severity=critical")), team(stack, route("pager"), name="new"))
    stack.fire(DOWN)
    assert stack.delivered() == set()
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("warning", "RouteNotLoaded")]
    assert problems(stack.why("alertmanagerconfig/new", "shop")) == [("failed", "RouteNotLoaded")]


def test_prometheus_without_the_path_prefix(stack):
    """prometheus-operator #342."""
    stack.start(team(stack, route("pager")), routePrefix="/alerts")
    stack.start_prometheus(DOWN)
    checks = stack.why("alertmanagerconfig/team", "shop")
    assert problems(checks) == [("failed", "AlertmanagerNotReached")]
    assert with_reason(checks, "AlertmanagerNotReached").remedy.endswith("set pathPrefix to /alerts.")
    assert stack.delivered() == set()
    stack.generate(team(stack, route("pager")), routePrefix="/alerts", endpoint={**ENDPOINT, "pathPrefix": "/alerts"})
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == []


def test_no_sender_until_an_alert_arrives_from_elsewhere(stack):
    stack.start(team(stack, route("pager")), endpoint=None)
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("failed", "NoSender")]
    stack.fire(DOWN)
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == []


@pytest.mark.parametrize("log_format", ["logfmt", "json"])
def test_failed_notifications_are_attributed_by_the_log(stack, log_format):
    """helm-charts #2929."""
    closed = webhook("pager", f"http://127.0.0.1:{free_port()}/token")
    configs = [team(stack, route("pager"), closed), team(stack, route("404"), "404", name="gone")]
    stack.start(*configs, team(stack, route("chat"), "chat", name="fine"), logFormat=log_format)
    stack.fire(DOWN)
    assert stack.delivered() == {("chat", "Down")}
    for name, cause in (("team", "the connection is refused"), ("gone", "the service answers with HTTP 404")):
        found = with_reason(stack.why(f"alertmanagerconfig/{name}", "shop"), "NotificationsFail")
        assert found.is_problem
        assert found.message.endswith(cause)
    assert problems(stack.why("alertmanagerconfig/fine", "shop")) == []
    stack.api.log = None
    assert problems(stack.why("alertmanagerconfig/gone", "shop")) == [("not checked", "")]


def test_failed_notifications_are_attributed_by_the_counters(stack):
    configs = [team(stack, route("403"), "403"), team(stack, route("chat"), "chat", name="fine")]
    stack.start(*configs, enableFeatures=["receiver-name-in-metrics"])
    stack.fire(DOWN)
    assert stack.delivered() == {("chat", "Down")}
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("failed", "NotificationsFail")]
    stack.api.log = None
    assert problems(stack.why("alertmanagerconfig/team", "shop")) == [("warning", "NotificationsFail")]
    assert problems(stack.why("alertmanagerconfig/fine", "shop")) == []


@pytest.mark.parametrize(
    ("features", "others", "is_blamed"),
    [([], [], True), ([], ["chat"], False), (["receiver-name-in-metrics"], ["chat"], True)],
)
def test_operator_blames_a_receiver_only_if_the_counters_allow_it(stack, features, others, is_blamed):
    configs = [team(stack, route("404", groupBy=["alertname"]), "404")]
    stack.start(
        *configs,
        *(team(stack, route(name, "a=1"), name, name=name) for name in others),
        enableFeatures=features,
        control=False,
    )
    effects = NotificationEffects()

    def poll():
        found = asyncio.run(effects.poll(stack.observation(), [PodApi("127.0.0.1", Listener(stack.port, False))], None))
        return {ref.name: verdict and verdict.reason for ref, verdict in found.items()}

    assert set(poll().values()) == {None}
    for count, name in enumerate(("First", "Second"), start=1):
        stack.fire({**DOWN, "alertname": name})
        eventually(lambda count=count: stack.failed_requests() == count, stack.failed_requests, 60)
        verdicts = poll()
    assert verdicts == {"team": "NotificationsFail" if is_blamed else None, **dict.fromkeys(others)}


def test_info_alert_is_inhibited_by_the_default_rules(stack):
    info = {**DOWN, "severity": "info"}
    stack.start(team(stack, route("pager", "severity=info")))
    assert problems(stack.why("alertmanager/a", alert=info)) == []
    stack.fire({"alertname": "InfoInhibitor", "namespace": "shop"})
    eventually(lambda: stack.ask("alerts/groups"), lambda: "InfoInhibitor is not processed", 60)
    stack.fire(info)
    assert stack.delivered() == set()
    checks = stack.why("alertmanager/a", alert=info)
    assert problems(checks) == [("failed", "AlertInhibited")]
    assert 'alertname="InfoInhibitor"' in with_reason(checks, "AlertInhibited").message


def test_silence(stack):
    stack.start(team(stack, route("pager")))
    now = datetime.now(UTC)
    matchers = [{"name": "pod", "value": "db-.*", "isRegex": True}]
    times = {"startsAt": now.isoformat(), "endsAt": (now + timedelta(hours=1)).isoformat()}
    created = stack.ask("silences", {"matchers": matchers, "createdBy": "ada", "comment": "move", **times})
    stack.fire({**DOWN, "pod": "db-0"})
    assert stack.delivered() == set()
    assert problems(stack.why("alertmanager/a", alert=DOWN)) == [("warning", "AlertHasMoreLabels")]
    checks = stack.why("alertmanager/a", alert={**DOWN, "pod": "db-0"})
    assert problems(checks) == [("failed", "AlertSilenced")]
    assert created["silenceID"] in with_reason(checks, "AlertSilenced").remedy


def test_time_intervals(stack):
    always = {"weekdays": ["sunday:saturday"], "daysOfMonth": [{"start": 1, "end": -1}], "months": ["1:12"]}
    intervals = [
        {"name": "always", "timeIntervals": [{**always, "times": [{"startTime": "00:00", "endTime": "24:00"}]}]},
        {"name": "past", "timeIntervals": [{**always, "years": ["2001:2002"]}]},
    ]
    fields = {"muted": {"muteTimeIntervals": ["always"]}, "inactive": {"activeTimeIntervals": ["past"]}}
    fields["open"] = {"muteTimeIntervals": ["past"], "activeTimeIntervals": ["past", "always"]}
    stack.start(*(team(stack, route(n, **fields[n]), n, name=n, muteTimeIntervals=intervals) for n in fields))
    stack.fire(DOWN)
    assert stack.delivered() == {("open", "Down")}
    assert problems(stack.why("alertmanagerconfig/open", "shop", DOWN)) == []
    for name in ("muted", "inactive"):
        assert problems(stack.why(f"alertmanagerconfig/{name}", "shop", DOWN)) == [("failed", "AlertMutedByTime")]


def test_without_access_to_the_pods_the_generated_configuration_is_used(stack, monkeypatch):
    def forbidden(*arguments):
        raise CommandError("You may not forward ports")

    monkeypatch.setattr(inspection, "get_from_pod", forbidden)
    stack.generate(team(stack, route("pager")))
    checks = stack.why("alertmanager/a", alert=DOWN)
    assert "The alert goes to the receiver shop/team/pager (webhook)" in [check.message for check in checks]
    assert [check.check for check in checks if check.result != "ok"] == ["Muting", "Notifications"]
