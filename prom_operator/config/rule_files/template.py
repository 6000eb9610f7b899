"""Validate the Go templates in alert labels and annotations. One syntax error invalidates the whole rule file.

This covers common mistakes, such as unclosed actions and blocks and unknown functions. Source: Go, text/template/parse;
prometheus/prometheus, template/template.go.
"""

from __future__ import annotations

import re
from itertools import pairwise

from common.workload.version import Version

_TEXT = r'"(?:[^"\\\n]|\\.)*+"|`[^`]*+`'
_COMMENT = re.compile(r"\{\{(?:-[ \t\r\n])?(?>/\*.*?\*/)(?:[ \t\r\n]-)?\}\}", re.DOTALL)
_ACTION = re.compile(
    rf"""\{{\{{(?:-[ \t\r\n])?((?:[^"`'}}]|\}}(?!\}})|{_TEXT}|'(?:[^'\\\n]|\\.)*+')*+)\}}\}}""", re.DOTALL
)
"""Matches up to the first closing braces outside quotes."""
_TRIMMED = re.compile(r"[ \t\r\n]-\Z")
_CHARACTER = r"'(?:[^'\\\n]|\\(?:[abfnrtv\\']|[0-3][0-7]{2}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}))'"
_TERMINATOR = r"(?=[\s.,|:()]|$)"
"""What must follow an identifier or a number."""
_NUMBER = rf"[-+]?(?:0[xX][0-9a-fA-F_]+|(?:[0-9][0-9_]*\.?[0-9_]*|\.[0-9][0-9_]*)(?:[eE][-+]?[0-9_]+)?){_TERMINATOR}"
_TOKEN = re.compile(
    rf"\s+|{_TEXT}|{_CHARACTER}|{_NUMBER}|:=|[|(),=]|\$?\.?[^\W\d][\w.]*{_TERMINATOR}|\${_TERMINATOR}|\.(?=[\s|)]|$)"
)
_PREDECLARED = frozenset({"$", "$labels", "$externalLabels", "$externalURL", "$value"})
"""Variables that Prometheus declares for every template."""
_BLOCK_KEYWORDS = frozenset({"if", "range", "with", "define", "block"})
_LEADING_KEYWORDS = _BLOCK_KEYWORDS | {"else", "end", "template", "break", "continue"}
"""Keywords that are valid only at the start of an action."""
_KEYWORDS = _LEADING_KEYWORDS | {"nil", "true", "false"}
_GO_FUNCTIONS = "and or not len index slice print printf println html js urlquery call eq ne lt le gt ge"
_PROMETHEUS_FUNCTIONS = (
    "query first label value strvalue args reReplaceAll safeHtml match title toUpper toLower graphLink tableLink "
    "sortByLabel humanize humanize1024 humanizeDuration humanizePercentage humanizeTimestamp pathPrefix externalURL"
)
FUNCTIONS = frozenset(f"{_GO_FUNCTIONS} {_PROMETHEUS_FUNCTIONS}".split())
_SINCE = {
    "parseDuration": (2, 32), "stripPort": (2, 33), "stripDomain": (2, 36), "toTime": (2, 38), "now": (3, 6),
    "toDuration": (3, 6), "urlQueryEscape": (3, 8),
}  # fmt: skip
"""Newer functions and the versions that introduced them. Source: Prometheus, CHANGELOG.md."""
UNCLOSED = "unclosed action: {{ has no matching }}"
_MISSING_OPERAND = frozenset({("(", "|"), ("|", "|"), (":=", "|"), ("=", "|"), ("(", ")"), (":=", ")"), ("=", ")")})
"""Token pairs that require a value between them. A trailing `|` is allowed."""
_VARIABLE = re.compile(r"\$\w+")
_IDENTIFIER = re.compile(r"[^\W\d]\w*")


def template_error(text: str, version: Version) -> str | None:
    """Return why this Prometheus version would reject a template, or None."""
    blocks, at = _Blocks(), text.find("{{")
    while at >= 0:
        comment = _COMMENT.match(text, at)
        action = comment or _ACTION.match(text, at)
        if action is None:
            return UNCLOSED
        problem = None if comment else _action_error(_TRIMMED.sub("", action[1]), blocks, version)
        if problem is not None:
            return problem
        at = text.find("{{", action.end())
    return f"{{{{ {blocks.opened[-1][0]} }}}} has no {{{{ end }}}}" if blocks.opened else None


class _Blocks:
    """Tracks the open blocks and the variables in scope."""

    def __init__(self) -> None:
        self.opened: list[tuple[str, frozenset[str]]] = []
        """The keyword of each open block, with the variables declared before it."""
        self.declared = _PREDECLARED

    def advance(self, word: str, more: bool) -> str | None:
        """Open or close a block for the first word of an action, and return any error. `more`: arguments follow."""
        if word in _BLOCK_KEYWORDS:
            self.opened.append((word, self.declared))
            if (
                word == "define"
            ):  # not for `block`: its argument is in the outer scope, so its body is checked leniently
                self.declared = frozenset({"$"})
            return None if more else f"{{{{ {word} }}}} requires an argument"
        if word not in ("end", "else"):
            return None
        if not self.opened:
            return f"unexpected {{{{ {word} }}}} outside a block"
        opened, before = self.opened[-1]
        if word == "end":
            self.opened.pop()
            self.declared = before
        elif opened == "else":
            return "duplicate {{ else }}"
        elif not more:
            self.opened[-1] = ("else", before)
        return None


def _action_error(inner: str, blocks: _Blocks, version: Version) -> str | None:
    tokens = _tokens(inner)
    if tokens is None:
        return f"invalid syntax in {{{{{inner}}}}}"
    if not tokens:
        return "empty action {{ }}"
    problem = blocks.advance(tokens[0], len(tokens) > 1)
    if problem is not None:
        return problem
    if tokens.count("(") != tokens.count(")"):
        return f"unbalanced parentheses in {{{{{inner}}}}}"
    if _is_misordered(tokens):
        return f"invalid syntax in {{{{{inner}}}}}"
    for name in (t for t in tokens if _IDENTIFIER.fullmatch(t) and t not in FUNCTIONS and t not in _KEYWORDS):
        if name not in _SINCE:
            return f"unknown function {name}"
        if version < _SINCE[name]:
            return f"function {name} requires Prometheus {'.'.join(map(str, _SINCE[name]))} or later"
    return _variable_error(tokens, inner, blocks)


def _is_misordered(tokens: list[str]) -> bool:
    """Whether an operand is missing or a keyword is misplaced."""
    value = tokens[1:] if tokens[0] in _LEADING_KEYWORDS else tokens
    if tokens[0] == "else" and value[:1] in (["if"], ["with"]):
        value = value[1:]
    return not _LEADING_KEYWORDS.isdisjoint(value) or (
        bool(value) and not _MISSING_OPERAND.isdisjoint(pairwise(["(", *value, ")"]))
    )


def _variable_error(tokens: list[str], inner: str, blocks: _Blocks) -> str | None:
    """Check that every variable is declared earlier in the same block or an enclosing one."""
    if any(sign in ("=", ":=", ",") and not _VARIABLE.fullmatch(before) for before, sign in pairwise(["", *tokens])):
        return f"invalid syntax in {{{{{inner}}}}}"
    sign = next((i for i, token in enumerate(tokens) if token in (":=", "=")), 0)
    blocks.declared |= {token for token in tokens[:sign] if _VARIABLE.fullmatch(token)}
    used = (t.partition(".")[0] for t in tokens if t.startswith("$"))
    unknown = next((name for name in used if name not in blocks.declared), None)
    return None if unknown is None else f"undefined variable {unknown}"


def _tokens(inner: str) -> list[str] | None:
    tokens: list[str] = []
    at = 0
    while at < len(inner):
        token = _TOKEN.match(inner, at)
        if token is None:
            return None
        if token[0].strip():
            tokens.append(token[0])
        at = token.end()
    return tokens
