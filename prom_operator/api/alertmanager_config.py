"""The AlertmanagerConfig kind: receivers and routes that are merged into an Alertmanager's configuration.

The API server does not convert between the two versions, so one type decodes both. v1beta1 renames `muteTimeIntervals`
to `timeIntervals` and drops `regex`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Annotated

from msgspec import field

from common.sdk import Kind, Resource, doc
from common.sdk.resources import EmbeddedList
from prom_operator.api import notifiers
from prom_operator.api.kinds import prometheus_operator_kind
from prom_operator.api.shared import SpecStruct


class Matcher(SpecStruct, frozen=True):
    """Matches alerts by one label."""

    name: str
    value: str = ""
    match_type: Annotated[str, doc("Match operator: =, !=, =~ or !~. Defaults to =.")] = ""
    regex: Annotated[bool, doc("Deprecated: use matchType.")] = False


class Route(SpecStruct, frozen=True):
    """Routes matching alerts to a receiver."""

    receiver: Annotated[str, doc("Name of a receiver of this resource.")] = ""
    group_by: tuple[str, ...] = ()
    group_wait: str = ""
    group_interval: str = ""
    repeat_interval: str = ""
    matchers: Annotated[
        tuple[Matcher, ...], doc("Alerts must match all of these. By default, also the namespace.")
    ] = ()
    continue_: Annotated[bool, doc("Also try the following routes. Always true for the top-level route.")] = field(
        default=False, name="continue"
    )
    routes: Annotated[EmbeddedList, doc("Child routes, with the same fields.")] = field(default_factory=list)
    mute_time_intervals: tuple[str, ...] = ()
    active_time_intervals: tuple[str, ...] = ()
    labels: Annotated[
        tuple[notifiers.KeyValue, ...], doc("Labels for templates, which child routes inherit (Alertmanager 0.34+).")
    ] = ()


class Receiver(SpecStruct, frozen=True):
    """A named set of notification integrations."""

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
    """Mutes the target alerts while a source alert is firing."""

    target_match: tuple[Matcher, ...] = ()
    source_match: tuple[Matcher, ...] = ()
    equal: Annotated[tuple[str, ...], doc("Labels whose values must be equal in source and target.")] = ()


class TimeRange(SpecStruct, frozen=True):
    """A range of time within a day."""

    start_time: str = ""
    end_time: str = ""


class DayOfMonthRange(SpecStruct, frozen=True):
    """A range of days in a month. Negative values count from the end."""

    start: int = 0
    end: int = 0


class TimePeriod(SpecStruct, frozen=True):
    """The times that satisfy all of the given fields."""

    times: tuple[TimeRange, ...] = ()
    weekdays: Annotated[tuple[str, ...], doc("Days or ranges of days, such as monday:friday.")] = ()
    days_of_month: tuple[DayOfMonthRange, ...] = ()
    months: Annotated[tuple[str, ...], doc("Months or ranges of months, such as january:march or 1:3.")] = ()
    years: Annotated[tuple[str, ...], doc("Years or ranges of years, such as 2026:2028.")] = ()


class TimeInterval(SpecStruct, frozen=True):
    """A named set of time periods."""

    name: str = ""
    time_intervals: tuple[TimePeriod, ...] = ()


class AlertmanagerConfigSpec(SpecStruct, frozen=True):
    """Routes, receivers and inhibition rules to merge into an Alertmanager's configuration."""

    route: Annotated[Route | None, doc("Top-level route. If unset, only the inhibition rules apply.")] = None
    receivers: tuple[Receiver, ...] = ()
    inhibit_rules: tuple[InhibitRule, ...] = ()
    mute_time_intervals: Annotated[tuple[TimeInterval, ...], doc("Named time intervals (v1alpha1).")] = ()
    time_intervals: Annotated[tuple[TimeInterval, ...], doc("Named time intervals (v1beta1).")] = ()


def _kind(version: str, *, storage: bool) -> Kind[AlertmanagerConfigSpec]:
    resource = Resource("monitoring.coreos.com", version, "AlertmanagerConfig", "alertmanagerconfigs")
    return replace(prometheus_operator_kind(resource, AlertmanagerConfigSpec, "amcfg", revision=2), storage=storage)


V1ALPHA1 = _kind("v1alpha1", storage=True)
V1BETA1 = _kind("v1beta1", storage=False)
