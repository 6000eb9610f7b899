"""AlertmanagerConfig: a team's own receivers and routes, merged into the configuration of an Alertmanager.

Two versions are served, and the API server converts nothing between them. So one type reads both: the later one says
`timeIntervals` where the first says `muteTimeIntervals`, and has no `regex` beside `matchType`.
"""

from __future__ import annotations

from typing import Annotated

from msgspec import field

from common.kube.resource import Resource
from common.resources.fields import EmbeddedList, doc
from common.resources.kind import Kind
from prom_operator.api import notifiers
from prom_operator.api.shared import SpecStruct


class Matcher(SpecStruct, frozen=True):
    """A condition on one label."""

    name: str
    value: str = ""
    match_type: Annotated[str, doc("=, !=, =~ or !~; = unless said.")] = ""
    regex: Annotated[bool, doc("Deprecated: use matchType.")] = False


class Route(SpecStruct, frozen=True):
    """Which alerts go to which receiver."""

    receiver: Annotated[str, doc("Name of a receiver of this resource.")] = ""
    group_by: tuple[str, ...] = ()
    group_wait: str = ""
    group_interval: str = ""
    repeat_interval: str = ""
    matchers: Annotated[tuple[Matcher, ...], doc("All must hold; the resource's namespace is added.")] = ()
    continue_: Annotated[bool, doc("Go on to the next route; always so for the first level.")] = field(
        default=False, name="continue"
    )
    routes: Annotated[EmbeddedList, doc("Routes below this one, of the same shape.")] = field(default_factory=list)
    mute_time_intervals: tuple[str, ...] = ()
    active_time_intervals: tuple[str, ...] = ()


class Receiver(SpecStruct, frozen=True):
    """A name for those who are told together."""

    name: str
    opsgenie_configs: tuple[notifiers.OpsGenie, ...] = ()
    pagerduty_configs: tuple[notifiers.PagerDuty, ...] = ()
    discord_configs: tuple[notifiers.Discord, ...] = ()
    slack_configs: tuple[notifiers.Slack, ...] = ()
    webhook_configs: tuple[notifiers.Webhook, ...] = ()
    wechat_configs: tuple[notifiers.WeChat, ...] = ()
    email_configs: tuple[notifiers.Email, ...] = ()
    victorops_configs: tuple[notifiers.VictorOps, ...] = ()
    pushover_configs: tuple[notifiers.Pushover, ...] = ()
    sns_configs: tuple[notifiers.Sns, ...] = ()
    telegram_configs: tuple[notifiers.Telegram, ...] = ()
    webex_configs: tuple[notifiers.Webex, ...] = ()
    msteams_configs: tuple[notifiers.MsTeams, ...] = ()
    msteamsv2_configs: tuple[notifiers.MsTeamsV2, ...] = ()
    rocketchat_configs: tuple[notifiers.RocketChat, ...] = ()


class InhibitRule(SpecStruct, frozen=True):
    """While an alert of the source is there, those of the target are silent."""

    target_match: tuple[Matcher, ...] = ()
    source_match: tuple[Matcher, ...] = ()
    equal: Annotated[tuple[str, ...], doc("Labels that source and target must have alike.")] = ()


class TimeRange(SpecStruct, frozen=True):
    """A part of a day."""

    start_time: str = ""
    end_time: str = ""


class DayOfMonthRange(SpecStruct, frozen=True):
    """Days of a month; negative ones count from its end."""

    start: int = 0
    end: int = 0


class TimePeriod(SpecStruct, frozen=True):
    """Times that are in all of these."""

    times: tuple[TimeRange, ...] = ()
    weekdays: Annotated[tuple[str, ...], doc("Such as monday:friday.")] = ()
    days_of_month: tuple[DayOfMonthRange, ...] = ()
    months: Annotated[tuple[str, ...], doc("Such as january:march, or 1:3.")] = ()
    years: Annotated[tuple[str, ...], doc("Such as 2026:2028.")] = ()


class TimeInterval(SpecStruct, frozen=True):
    """A name for some periods."""

    name: str = ""
    time_intervals: tuple[TimePeriod, ...] = ()


class AlertmanagerConfigSpec(SpecStruct, frozen=True):
    """Receivers, and the routes to them."""

    route: Annotated[Route | None, doc("Without one, only the inhibition rules count.")] = None
    receivers: tuple[Receiver, ...] = ()
    inhibit_rules: tuple[InhibitRule, ...] = ()
    mute_time_intervals: Annotated[tuple[TimeInterval, ...], doc("In v1alpha1.")] = ()
    time_intervals: Annotated[tuple[TimeInterval, ...], doc("In v1beta1.")] = ()


def _kind(version: str, *, storage: bool) -> Kind:
    return Kind(
        resource=Resource("monitoring.coreos.com", version, "AlertmanagerConfig", "alertmanagerconfigs"),
        spec=AlertmanagerConfigSpec,
        status=None,
        singular="alertmanagerconfig",
        short_names=("amcfg",),
        categories=("prometheus-operator",),
        preserve_unknown=True,
        storage=storage,
    )


V1ALPHA1 = _kind("v1alpha1", storage=True)
V1BETA1 = _kind("v1beta1", storage=False)
