"""Finds what is passed through to the manifest, but would not work in the operator's pods."""

from __future__ import annotations

import json
import re

from common.sdk.cli import Object
from es_operator.cli.migrate.bitnami import is_image_variable
from es_operator.cli.migrate.settings import setting_of
from es_operator.cli.migrate.source import CONFIG, HOME, Context, SourceNodes, is_below
from es_operator.workload.names import RUN_AS_USER

_OPERATOR_PATHS = re.compile(
    rf"{CONFIG}(/(elasticsearch\.(yml|keystore)|users|users_roles|roles\.yml|tls"
    r"|(keystore|file-realm|tls/http|tls/transport)(/.*)?))?/?"
)
_SCRIPT_PROBLEMS = {
    r"elasticsearch[-.]keystore": "uses the keystore, which the operator writes. Use spec.secureSettings",
    r"elasticsearch-(users|service-tokens)|config/(users(_roles)?|roles\.yml)(?![\w./-])": (
        "uses the file realm, which the operator writes. Use spec.auth"
    ),
    r"elasticsearch\.yml": "uses elasticsearch.yml, which only the node's container has. Use config",
    rf"(>|\b(cp|mv|ln|sed|chmod|tee|curl|wget)\b[^;&|\n]* )\s*(\./|{HOME}/)?bin\b": (
        "changes bin/, which the containers do not share. Use spec.image"
    ),
}
_ENTRYPOINT_VARIABLES = re.compile(r"(ELASTIC|KEYSTORE)_PASSWORD(_FILE)?|ES_PATH_CONF|ES_KEYSTORE_PASSPHRASE_FILE")


def check_pod(context: Context, nodes: SourceNodes, config: Object) -> None:
    """Report the settings, variables, mounts and scripts that depend on the source."""
    _check_variables(context, nodes)
    for path in (mount["mountPath"] for mount in nodes.container["volumeMounts"]):
        if _OPERATOR_PATHS.fullmatch(path):
            context.block(
                f"The mount at {path} would hide files of the operator. Mount it elsewhere, or replace it with config, "
                "spec.auth or spec.secureSettings."
            )
    for name, value in config.items():
        _check_references(context, nodes, f"The setting {name}", value, nodes.container)
    for variable in nodes.container["env"]:
        _check_references(context, nodes, f"The variable {variable['name']}", variable.get("value"), nodes.container)
    hook = nodes.container.get("lifecycle", {}).get("preStop")
    _check_references(context, nodes, "The preStop hook", hook, nodes.container)
    for container in nodes.others:
        _check_script(context, nodes, container)
        _check_user(context, nodes, container)


def _check_variables(context: Context, nodes: SourceNodes) -> None:
    """A variable that is a setting overrides the operator's elasticsearch.yml."""
    origins = {variable["name"]: "env" for variable in nodes.container["env"]}
    for source in nodes.container.get("envFrom", ()):
        name = (source.get("secretRef") or source["configMapRef"])["name"]
        keys = context.secret(name) if "secretRef" in source else context.config_map(name)
        origins |= {source.get("prefix", "") + key: f"envFrom {name}" for key in keys}
    for name, origin in origins.items():
        ignored = nodes.origin.tool == "Bitnami" and is_image_variable(name)
        if ignored or setting_of(name) or _ENTRYPOINT_VARIABLES.fullmatch(name):
            context.block(
                f"The variable {name} in {origin} configures the source's image. Remove it from podTemplate, and put "
                "its effect in config, spec.auth or spec.secureSettings."
            )


def _check_references(context: Context, nodes: SourceNodes, subject: str, value: object, container: Object) -> None:
    text = json.dumps(value, default=str)
    mounted = [mount["mountPath"] for mount in container["volumeMounts"] if mount["mountPath"] != CONFIG]
    words = (word.removeprefix("./").removeprefix("config/") for word in re.findall(r"[\w.-]*/[\w./-]+", text))
    paths = [word if word.startswith("/") else f"{CONFIG}/{word}" for word in words]
    unmounted = [path for path in paths if not any(is_below(path, folder) for folder in mounted)]
    missing = {folder for folder in nodes.gone if any(is_below(path, folder) for path in unmounted)}
    pod = nodes.stateful_set["spec"]["template"]["spec"]
    before = (c for c in (*pod.get("initContainers", ()), *pod["containers"]) if c["name"] == container["name"])
    removed = {v["name"] for c in before for v in c.get("env", ())} - {v["name"] for v in container["env"]}
    missing |= removed.intersection(re.findall(r"\$[{(]?(\w+)", text))
    if missing:
        context.block(f"{subject} uses {', '.join(sorted(missing))}, which the new pods lack. Change it, or add that.")


def _check_script(context: Context, nodes: SourceNodes, container: Object) -> None:
    name = container["name"]
    script = " ".join((*container.get("command", ()), *container.get("args", ())))
    if nodes.origin.tool != "Bitnami":  # there, a container keeps the image that has those paths
        _check_references(context, nodes, f"Container {name}", script.split(), container)
    if not any(mount["name"] == "settings" for mount in container["volumeMounts"]):
        return
    script += "".join(f"\n{text}" for text in _script_files(context, nodes, container, script))
    for pattern, problem in _SCRIPT_PROBLEMS.items():
        if re.search(pattern, script):
            context.block(f"Container {name} {problem}, and remove those lines.")
    if container.get("image") == nodes.image:
        context.lose(f"Updates of the image of container {name}. Change it in podTemplate along with spec.version.")


def _script_files(context: Context, nodes: SourceNodes, container: Object, command: str) -> list[str]:
    """Return the files of ConfigMaps that a command names."""
    mounted = {mount["name"] for mount in container["volumeMounts"]}
    names = [v["configMap"]["name"] for v in nodes.pod["volumes"] if v["name"] in mounted and "configMap" in v]
    return [text for name in names for file, text in context.config_map(name).items() if file in command]


def _check_user(context: Context, nodes: SourceNodes, container: Object) -> None:
    """The operator's pods always name a user, which a container without one inherits."""
    security = container.get("securityContext", {})
    before = nodes.pod.get("securityContext", {}).get("runAsUser")
    after = nodes.container.get("securityContext", {}).get("runAsUser", RUN_AS_USER if before is None else before)
    privileged = security.get("privileged")
    if "runAsUser" in security or before == after or (container.get("image") == nodes.image and not privileged):
        return
    report = context.block if privileged else context.lose
    report(f"The user of container {container['name']} would become {after}. Set its securityContext.runAsUser.")
