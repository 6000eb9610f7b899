"""Builds the data of the Secret in which Helm records a release."""

import base64
import gzip
import json


def record_data(release, *objects, hooks=()):
    """Each object is the directory of its chart, its kind and its name."""
    manifest = "".join(
        f"---\n# Source: {chart}/templates/object.yaml\nkind: {kind}\nmetadata:\n  name: {name}\n"
        for chart, kind, name in objects
    )
    stored = json.dumps({"name": release, "manifest": manifest, "hooks": [{"name": name} for name in hooks]})
    return {"release": base64.b64encode(gzip.compress(stored.encode()))}
