"""Random AlertmanagerConfigs, generated from their types. Every field is set occasionally, usually to a valid value."""

from __future__ import annotations

from typing import Any

from hypothesis import strategies as st
from msgspec import inspect as types

from prom_operator.api.alertmanager_config import AlertmanagerConfigSpec, TimePeriod
from prom_operator.api.notifiers import HttpConfig
from prom_operator.api.shared import SecretKey, SecretOrConfigMap
from tests.integration.prom.resources import words

SOUND: dict[str, Any] = {
    "url": "https://h.example.com/p", "apiURL": "https://h.example.com", "apiUrl": "http://h:9/", "proxyUrl": "http://p:1",
    "tokenUrl": "https://h.example.com/t", "smarthost": "mail:25", "to": "a@b.c", "from": "a@b.c", "ttl": "1m",
    "retry": "1m", "expire": "1h", "timeout": "10s", "chatID": 5, "roomID": "r", "messageType": "text",
    "parseMode": "HTML", "groupWait": "30s", "groupInterval": "5m", "repeatInterval": "1d", "matchType": "=~",
    "startTime": "08:00", "endTime": "17:30", "start": 1, "end": 5, "topicARN": "arn", "routingKey": "k",
    "maxAlerts": 3, "receiver": "r0", "proxyURL": "", "noProxy": "", "phoneNumber": "", "targetARN": "",
    "minVersion": "TLS12", "maxVersion": "TLS13",
}  # fmt: skip
NEEDED = {
    "apiKey", "apiSecret", "botToken", "corpID", "token", "tokenID", "userKey", "webhookURL", "webhookUrl",
}  # fmt: skip
"""Fields that are always set, because an integration is useless without them."""
SECRETS = {"k": "secret", "url": " https://h.example.com/s \n"}


def manifests_of(type_: Any, name: str = "") -> st.SearchStrategy[Any]:
    """Return a strategy for JSON values of a type, including some invalid ones."""
    match type_:
        case types.Metadata(type=inner):
            return manifests_of(inner, name)
        case types.UnionType(types=members):
            return manifests_of(members[0], name)
        case types.StructType(cls=cls) if issubclass(cls, SecretKey):
            key = "url" if cls is not SecretKey else "k"
            return _seldom(st.just({"name": "gone", "key": "k"}), st.just({"name": "s", "key": key}))
        case types.StructType(cls=cls) if cls is SecretOrConfigMap:
            return st.just({"secret": {"name": "s", "key": "k"}})
        case types.StructType():
            return _struct(type_)
        case types.VarTupleType(item_type=item):
            return st.lists(manifests_of(item, name), min_size=1, max_size=2)
        case types.DictType(value_type=value):
            return st.dictionaries(words, manifests_of(value, name), max_size=2)
        case types.BoolType():
            return st.booleans()
        case types.IntType():
            return st.just(SOUND.get(name, 1))
        case types.LiteralType(values=values):
            return st.sampled_from(values)
    return _seldom(words, st.just(SOUND[name])) if name in SOUND else words


def _seldom(this: st.SearchStrategy[Any], else_: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    """Draw `this` once in sixty times, so that many generated configurations are entirely valid."""
    return st.integers(0, 60).flatmap(lambda n: this if n == 17 else else_)


def _struct(type_: types.StructType) -> st.SearchStrategy[dict[str, Any]]:
    fields = {f.encode_name: manifests_of(f.type, f.encode_name) for f in type_.fields}
    always = {f.encode_name for f in type_.fields if f.required} | (
        fields.keys() & (set(SOUND) - {"proxyUrl"} | NEEDED)
    )
    rest = sorted(fields.keys() - always)
    # Set few optional fields, because most credentials and some other fields are mutually exclusive.
    chosen = (
        st.lists(st.sampled_from(rest), max_size=1 if type_.cls is HttpConfig else 4, unique=True)
        if rest
        else st.just([])
    )
    return chosen.flatmap(
        lambda names: st.fixed_dictionaries({name: fields[name] for name in (*sorted(always), *names)})
    )


_SPEC = {f.encode_name: f.type for f in types.type_info(AlertmanagerConfigSpec).fields}
_RECEIVER = _SPEC["receivers"].item_type
_INTEGRATIONS = {f.encode_name: f.type for f in _RECEIVER.fields if f.encode_name != "name"}


@st.composite
def specs(draw: st.DrawFn) -> dict[str, Any]:
    """Draw an AlertmanagerConfig spec whose references usually resolve."""
    kinds = draw(st.lists(st.sampled_from(sorted(_INTEGRATIONS)), max_size=2, unique=True))
    receiver = {"name": "r0", **{kind: draw(manifests_of(_INTEGRATIONS[kind], kind)) for kind in kinds}}
    route = draw(manifests_of(_SPEC["route"], "route"))
    for name in ("muteTimeIntervals", "activeTimeIntervals"):
        if name in route:
            route[name] = ["night"]
    if route.get("routes"):
        route["routes"] = [{"receiver": "r0", "matchers": route.get("matchers", [])}]
    night = {"name": "night", "timeIntervals": draw(manifests_of(types.type_info(tuple[TimePeriod, ...])))}
    for period in night["timeIntervals"]:
        period |= {
            n: [v] for n, v in (("weekdays", "monday:Friday"), ("months", "1:march"), ("years", "2026")) if n in period
        }
    return {
        "route": route,
        "receivers": [receiver],
        "inhibitRules": draw(manifests_of(_SPEC["inhibitRules"], "inhibitRules")),
        draw(st.sampled_from(["muteTimeIntervals", "timeIntervals"])): [night],
    }
