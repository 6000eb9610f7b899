"""Removes known secret values, and whatever has the shape of a credential, from text. Pure."""

from __future__ import annotations

import base64
import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from urllib.parse import quote, quote_plus, unquote

REDACTED = "[redacted]"
MIN_LENGTH = 4
DISTINCTIVE_LENGTH = 8
"""A shorter value is removed only where it is a whole word, and not in its encodings."""
MAX_LENGTH = 16 << 10
"""A longer value, such as a Helm release, is known only by its lines and its beginning."""

CREDENTIAL = (
    r"pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|signature|auth|cookie"
    r"|(?:api|access|account|application|private|routing|secret|service)[-_.]?key(?:[-_.]?id)?"
)
"""How the name of a credential ends."""
_PAIR = re.compile(
    rf"""(?:{CREDENTIAL})\\*["']?[ \t]?[=:][ \t]{{0,8}}"""
    r"""(?!(?:true|false|null)\b)(?:\\*"(?P<double>[^"\n]+?)\\*"|'(?P<single>[^'\n]+)'|(?P<bare>[^\s"'\\{\[][^\s"']*))""",
    re.IGNORECASE,
)
_URL = re.compile(r"""(?<=[a-zA-Z0-9])://(?P<user>[^\s"<>]{0,1024}@)?[\w.:\[\]$()%-]*(?P<rest>[/?#][^\s"<>]*)?""")
_PUBLIC_PATH = re.compile(
    r"(?:/(?:api|v[0-9]|write|read|push|receive|alerts|metrics|-|reload|ready|healthy?|readyz|livez|members|version"
    r"|raft|stream|_[a-z]+))*/?"
)
_SHAPES = re.compile(
    "|".join(
        (
            r"-----BEGIN [A-Z ]{0,30}PRIVATE KEY[A-Z ]{0,10}-----"
            r"(?:[\s\S]{0,8192}?-----END [A-Z ]{0,50}-----|[\w+/=\s\\]{0,8192})",
            r"(?m:^[A-Za-z0-9+/]{60,}={0,2}\r?$)",  # the rest of a key whose first line was cut off
            r"(?<![\w-])eyJ[\w-]{8,}\.[\w-]{8,}\.[\w-]*",  # JWT
            r"\b(?:AKIA|ASIA)[A-Z0-9]{16}\b",
            r"\b(?:gh[pousr]_|github_pat_|glpat-|xox[abprs]-)[\w-]{10,}",
            r"""(?i:(?<=authorization)\\*["']?[=:][ \[\\"']{0,8}[^\n"'\\]+)""",
            r"(?:(?<=\bBearer )|(?<=\bBasic )|(?<=\bApiKey ))[\w+/.~=-]{12,}",
            r"\$(?:2[aby]|argon2i?d?|[156])\$[\w$./+=,]{20,}|\{PBKDF2\w*\}[\w$/+=]+",  # password hashes
            r"(?<![\w.-])[\w.-]{1,64}:[^\s@/:]{1,256}(?=@(?!sha[0-9]))",  # user and password without a scheme
            r"""(?<=\w\?)[\w.%-]{1,64}=[^\s"']+""",  # query without a scheme
            # Digests of a spec and of Elasticsearch's settings, against which a guessed password could be tested.
            r"(?<=SHA-256 )[0-9a-f]{64}|(?<=-)[0-9a-f]{16}(?=\.yml)",
        )
    )
)


def credentials_in(text: str) -> Iterator[str]:
    """Yield the parts of a configuration file, a command line or a URL that look like credentials."""
    for pair in _PAIR.finditer(text):
        yield pair[str(pair.lastgroup)]
    for url in _URL.finditer(text):
        user, _, password = (url["user"] or "").removesuffix("@").partition(":")
        path, _, query = (url["rest"] or "").partition("?")
        tokens = [part for part in re.split(r"[/&=]", f"{path}/{query}") if len(part) >= 2 * DISTINCTIVE_LENGTH]
        yield from map(unquote, (password or user, *tokens))


class Scrubber:
    """Scrubs text. Its cost does not grow with the number of values."""

    def __init__(self, values: Iterable[str]) -> None:
        self._needles = {form for value in values for form in _forms(value.strip()[:MAX_LENGTH])}
        lengths = defaultdict(set)
        for needle in self._needles:
            lengths[needle[:MIN_LENGTH]].add(len(needle))
        self._lengths = dict(lengths)

    def text(self, text: str) -> str:
        """Return the text with each run of secret characters replaced."""
        spans = [*self._known(text), *_urls(text), *(found.span() for found in _SHAPES.finditer(text))]
        spans += (pair.span(str(pair.lastgroup)) for pair in _PAIR.finditer(text))
        parts: list[str] = []
        position = 0
        for start, end in sorted(spans):  # all come from the original text, so that overlapping ones leave no rest
            if start > position or not parts:
                parts += (text[position:start], REDACTED)
            position = max(position, end)
        return "".join(parts) + text[position:]

    def data(self, value: object) -> object:
        """Return plain data with its keys and values scrubbed."""
        if isinstance(value, dict):
            scrubbed: dict[str, object] = {}
            for index, (key, item) in enumerate(value.items()):
                name = self.text(key)
                scrubbed[f"{name} {index}" if name in scrubbed else name] = self.data(item)
            return scrubbed
        if isinstance(value, list | tuple):
            return [self.data(item) for item in value]
        return self.text(value) if isinstance(value, str) else value

    def _known(self, text: str) -> Iterator[tuple[int, int]]:
        for start in range(len(text) - MIN_LENGTH + 1):
            for length in self._lengths.get(text[start : start + MIN_LENGTH], ()):
                end = start + length
                if text[start:end] in self._needles and (length >= DISTINCTIVE_LENGTH or _is_word(text, start, end)):
                    yield start, end


def _is_word(text: str, start: int, end: int) -> bool:
    return not (text[start - 1 : start].isalnum() or text[end : end + 1].isalnum())


def _urls(text: str) -> Iterator[tuple[int, int]]:
    """Yield all but the scheme and the host. The path of a webhook is its credential."""
    for url in _URL.finditer(text):
        if re.search(r"[/?#]", url["user"] or ""):  # where the host begins is ambiguous
            yield url.start("user"), url.end()
        elif url["user"]:
            yield url.start("user"), url.end("user") - 1
        rest = (url["rest"] or "").rstrip(".,:;)]'`\\")
        is_object_key = text.endswith("s3", 0, url.start()) and "?" not in rest
        if not is_object_key and not _PUBLIC_PATH.fullmatch(rest):
            yield url.start("rest") + 1, url.start("rest") + len(rest)


def _forms(value: str) -> Iterator[str]:
    """Yield a value as it can appear in text."""
    if len(value) < MIN_LENGTH or value in ("true", "false", "null"):
        return
    raw = value.encode(errors="surrogateescape")
    escaped = json.dumps(value)[1:-1]
    as_go = json.dumps(value, ensure_ascii=False)[1:-1].translate({ord(c): f"\\u{ord(c):04x}" for c in "<>&"})
    yield from (value, escaped, json.dumps(escaped)[1:-1], as_go, repr(value)[1:-1])
    yield from (quote(raw, safe=""), quote(raw), quote_plus(raw), base64.b64encode(raw).decode())
    if len(value) >= DISTINCTIVE_LENGTH:
        yield raw.hex()
        for offset in range(3):  # inside longer base64, as in basic authentication, it can start at any of 3 bytes
            whole_groups = raw[offset : len(raw) - (len(raw) - offset) % 3]
            yield from (base64.b64encode(whole_groups).decode(), base64.urlsafe_b64encode(whole_groups).decode())
