"""Generate the base configuration from the AlertmanagerConfig in `spec.alertmanagerConfiguration`."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import JsonDict
from prom_operator.api.alertmanager import Global, GlobalConfiguration, HostPort
from prom_operator.config.alertmanager.compat import requirement
from prom_operator.config.alertmanager.context import AlertmanagerContext
from prom_operator.config.alertmanager.fragment import SelectedConfig, convert_config
from prom_operator.config.alertmanager.writer import SectionWriter
from prom_operator.config.errors import ConfigError
from prom_operator.config.references import Reference, Resolver, Value
from prom_operator.config.yaml_text import dump_yaml

TEMPLATES_DIR = "/etc/alertmanager/templates"
_SERVICES_SINCE = {
    "smtp": (0, 0), "victorops": (0, 0), "wechat": (0, 0), "telegram": (0, 24), "webex": (0, 25), "jira": (0, 28),
    "rocketchat": (0, 28), "mattermost": (0, 32),
}  # fmt: skip
"""Prefixes of global settings, with the Alertmanager version that introduced each."""


def base_config(
    spec: GlobalConfiguration,
    am_config: SelectedConfig,
    context: AlertmanagerContext,
    resolved: Mapping[Reference, Value],
) -> tuple[str, Mapping[str, str]]:
    """Return the configuration text and the TLS files that it references, or raise ConfigError.

    The base belongs to the administrator, so its routes are not restricted to a namespace.
    """
    values = Resolver(context.namespace, resolved)
    settings = (
        {} if spec.global_ is None else _global_section(spec.global_, SectionWriter(context.version, values), context)
    )
    config = convert_config(am_config, context, settings, resolved, is_base=True)
    full: dict[str, object] = {
        **({"global": settings} if settings else {}),
        "route": config.route or {},
        **config.lists,
        "templates": list(template_paths(spec)),
    }
    return dump_yaml(full), {**values.assets, **config.assets}


def _global_section(spec: Global, writer: SectionWriter, context: AlertmanagerContext) -> JsonDict:
    path = "alertmanagerConfiguration.global"
    config = writer.section(spec, path)
    for service, since in _SERVICES_SINCE.items():
        group: JsonDict = config.pop(service, {})
        if group and context.version < since:
            raise ConfigError.at("UnsupportedReceiver", f"{path}.{service}", f"{requirement(since)} or later")
        if isinstance(smarthost := group.get("smarthost"), Mapping):
            group["smarthost"] = _address(HostPort(**smarthost))
        config |= {f"{service}_{name}": value for name, value in group.items()}
    return config


def _address(spec: HostPort) -> str:
    return f"[{spec.host}]:{spec.port}" if ":" in spec.host else f"{spec.host}:{spec.port}"


def template_paths(spec: GlobalConfiguration) -> tuple[str, ...]:
    """Return where the pods mount the template files."""
    keys = [key.key for item in spec.templates for key in (item.config_map, item.secret) if key is not None]
    return tuple(f"{TEMPLATES_DIR}/{key}" for key in dict.fromkeys(keys))
