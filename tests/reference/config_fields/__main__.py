"""`python -m tests.reference.config_fields`: list the configuration fields of each pinned release, by reflection."""

import json
import os
import subprocess
from pathlib import Path

from deploy.local.builds import BUILDS

HERE = Path(__file__).parent
TARGET = HERE.parents[2] / "prom_operator/config/strict/fields"
MODULES = {
    "alertmanager-0.25": "prometheus-2.42.0",  # which depends on that release
    "alertmanager-0.28": "alertmanager-0.28.1",
    "alertmanager-0.34": "alertmanager",
    "alertmanager-0.35": "alertmanager-0.35.0",
    "prometheus-2.42": "prometheus-2.42.0",
    "prometheus-2.53": "prometheus-2.53.3",
    "prometheus-2.55": "prometheus-2.55.1",
    "prometheus-3.5": "prometheus-3.5.0",
    "prometheus-3.14": "prometheus",
    "prometheus-3.16": "prometheus-3.16.0",
}

for release, module in MODULES.items():
    build = BUILDS[module]
    command = ["go", "run", "-trimpath", HERE / "describe.go", HERE / f"{release.partition('-')[0]}.go"]
    output = subprocess.check_output(command, cwd=build.folder, env=os.environ | build.environment)
    lines = (f"{json.dumps(name)}: {json.dumps(fields)}" for name, fields in json.loads(output).items())
    (TARGET / f"{release}.json").write_text("{\n" + ",\n".join(lines) + "\n}\n")
