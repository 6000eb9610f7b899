"""An Alertmanager with the template file `x.tmpl`, for each way to provide one."""

from tests.support.prom.alertmanager import BASE_CONFIG
from tests.support.prom.observations import Cluster, alertmanager, alertmanager_config

VALID = '{{ define "x" }}{{ .Status }}{{ end }}'
BROKEN = '{{ define "x" }}{{ .Status }'
_RENAMED = {"configMap": {"name": "t", "items": [{"key": "x.tmpl", "path": "renamed.txt"}]}}
_MOUNTS = [{"name": "v", "mountPath": "/mine"}]
SOURCES = {
    "config Secret": ("/etc/alertmanager/config/*.tmpl", {}),
    "exact name": ("/etc/alertmanager/config/x.tmpl", {}),
    "relative": ("../config/[^a-w].tmp?", {}),
    "configMaps": ("/etc/alertmanager/configmaps/**/*.tmpl", {"configMaps": ["t"]}),
    "secrets": ("/etc/alertmanager/secrets/t/*.tmpl", {"secrets": ["t"]}),
    "volume": ("/mine/*.tmpl", {"volumes": [{"name": "v", "secret": {"secretName": "t"}}], "volumeMounts": _MOUNTS}),
    "projected": (
        "/mine/*.txt",
        {
            "volumes": [{"name": "v", "projected": {"sources": [_RENAMED]}}],
            "containers": [{"name": "alertmanager", "volumeMounts": _MOUNTS}],
        },
    ),
    "alertmanagerConfiguration": (
        "",
        {"alertmanagerConfiguration": {"name": "base", "templates": [{"secret": {"name": "t", "key": "x.tmpl"}}]}},
    ),
}
"""The pattern in the configuration, and the spec."""


class WithTemplate(Cluster):
    """The Alertmanager `a`. The files are in the Secret and the ConfigMap `t`, and where the pattern looks."""

    def __init__(self, pattern, spec, text):
        super().__init__(alertmanager(**spec), alertmanager_config("base"))
        self.config = f"{BASE_CONFIG}templates: ['{pattern}']\n"
        self._in_config_secret = "/config/" in pattern
        self.write(text)

    def write(self, text):
        files = {"x.tmpl": text, "unused": BROKEN}
        own = {"alertmanager.yaml": self.config, **(files if self._in_config_secret else {})}
        self.secret("alertmanager-a", **own)
        self.secret("t", **files)
        self.config_map("t", **files)
        self.user_objects = [
            {"kind": "Secret", "metadata": {"name": "alertmanager-a"}, "stringData": own},
            {"kind": "Secret", "metadata": {"name": "t"}, "stringData": files},
            {"kind": "ConfigMap", "metadata": {"name": "t"}, "data": files},
        ]

    def reconcile(self):
        return self.settle("a", "Alertmanager")
