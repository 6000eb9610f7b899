"""Reads the results of `triad doctor` and `triad support-bundle`."""

import base64
import re
import tarfile
import zlib
from contextlib import suppress
from urllib.parse import unquote_to_bytes

import yaml


def results(triad, *arguments, code=None):
    """Return the findings of doctor as `result: message`, by check."""
    found = {}
    for finding in triad.json("doctor", *arguments, code=code)["findings"]:
        assert bool(finding["remedy"]) == (finding["result"] != "ok"), finding
        found[finding["check"]] = found.get(finding["check"], "") + f"{finding['result']}: {finding['message']}\n"
    return found


class Unpacked(dict):
    """The members of an archive, by their path in its folder."""

    def __init__(self, path):
        with tarfile.open(path) as tar:
            for member in tar:
                assert member.isfile() and re.fullmatch(r"triad-support(/[\w-][\w.-]*)+", member.name), member.name
                self[member.name.removeprefix("triad-support/")] = tar.extractfile(member).read().decode()

    def data(self, name):
        return yaml.safe_load(self[name])

    def leaks(self, secrets):
        """Return the members in which each secret occurs, after undoing every encoding that a reader could."""
        texts = {name: b"\n".join(_decodings(f"{name}\n{text}".encode())) for name, text in self.items()}
        found = {secret: [name for name, text in texts.items() if secret.encode() in text] for secret in secrets}
        return {secret: names for secret, names in found.items() if names}


def _decodings(text, depth=2):
    yield from (text, unquote_to_bytes(text), re.sub(rb"\\?\n *\\?", b"", text))
    with suppress(UnicodeDecodeError):
        yield re.sub(rb"\\(?![\\u\"])", b"", text).decode("unicode_escape").encode(errors="replace")
    for run in set(re.findall(rb"[\w+/-]{12,}", text)) if depth else ():
        with suppress(ValueError):
            yield bytes.fromhex(run.decode())
        for offset in range(4):
            digits = run[offset:].replace(b"-", b"+").replace(b"_", b"/")
            decoded = base64.b64decode(digits + b"A" * (-len(digits) % 4))
            with suppress(zlib.error):
                decoded = zlib.decompressobj(zlib.MAX_WBITS | 32).decompress(decoded)
            yield from _decodings(decoded, depth - 1)
