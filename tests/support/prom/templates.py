"""Generate Go templates from a seed, about half of them broken, and compare our verdicts with promtool's."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Sequence
from random import Random

from deploy.local.releases import binaries
from prom_operator.config.rule_files.template import template_error
from prom_operator.config.version import parse
from tests.support.prom.promtool import rule_errors

FUNCTIONS = re.split(
    " ",
    "and or not len index slice print printf println html js urlquery call eq ne lt le gt ge query first label value "
    "strvalue args reReplaceAll safeHtml match title toUpper toLower graphLink tableLink sortByLabel humanize "
    "humanize1024 humanizeDuration humanizePercentage humanizeTimestamp pathPrefix externalURL parseDuration stripPort "
    "stripDomain toTime now toDuration urlQueryEscape tmpl toJson default",
)
LITERALS = (
    "0", "-1", "+7", "1.5", ".5", "5.", "1e3", "1E-3", "1_000", "0x1F", "0X_f", "0b101", "0o17", "017", "0_7", "08.5",
    "0x1p-2", "0x.8P1", "2i", "089i", "1+2i", "-1.5e3-0x1p1i", "1e308", "1e-999", "9223372036854775807",
    "-9223372036854775808", "18446744073709551615", "true", "false", "nil", ".", "'a'", "'é'", "'\"'", r"'\''", r"'\n'",
    r"'\xff'", r"'\377'", r"'\u00e9'", r"'\U0010ffff'", '""', '"%.2f"', '"}}"', '"{{"', r'"a\"b"', r'"\\d+"',
    r'"\t\x00\101"', r'"\ud7ff"', '"\'"', '"日本"', r"`\d+`", "`a\nb`", '`"}}`', "``",
)  # fmt: skip
FIELDS = (".job", ".Labels.job", ".Value", "._a1", ".é", ".日本", ".a٣", ".end")
NAMES = ('"a"', "`a`", r'"\x61"', '"b"', '"é"', r'"\xc3\xa9"', r'"\xe9"', '""', '"__alert_A"')
TEXTS = ("", " ", "\n", "is down", "}}", "{ {", "} ", "-", '"', "'", "`", "\u00a0", "\u2003", "\x1c", "\u200b", "*/")
FRAGMENTS = (
    *"{}()|.,:=$-+_\"'`\\/* \t\r\n\v\x00\x7f019aeEipxé²Ⅳ٣😀\u00a0\u0301#@!<[", "{{", "}}", "{{-", "-}}", "{{- ", " -}}",
    ":=", "/*", "*/", " if ", " with ", " else ", " end ", " range ", " define ", " nil ", "{{end}}", "{{else}}",
    "{{else if 1}}", "{{else with 1}}", "{{break}}", "{{continue}}", '{{define "a"}}', '{{block "a" 1}}', "{{$x}}",
    "{{$labels}}", "$x, ", "$x := ", " | ", ".a",
)  # fmt: skip
_PIECES = re.compile(r"\{\{|\}\}|:=|[$.]?\w+|.", re.DOTALL)


class _Grammar:
    """Writes mostly valid templates. Scopes, loops and names are sometimes wrong on purpose."""

    def __init__(self, random: Random) -> None:
        self.random = random
        self.pick = random.choice
        self.variables = ["$", "$labels", "$value", "$externalLabels", "$externalURL"]

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    def space(self, least: str = "") -> str:
        return self.pick((least, least, " ", " ", " ", "  ", "\t", "\n", "\r\n"))

    def action(self, *words: str) -> str:
        left = self.pick(("", "", "", "- ", "-\n"))
        right = self.pick(("", "", "", " -", "\t-"))
        return f"{{{{{left}{self.space()}{self.space(' ').join(words)}{self.space()}{right}}}}}"

    def declare(self) -> str:
        self.variables.append(self.pick(("$x", "$y", "$i", "$é", "$1", "$_", "$", "$value")))
        return self.variables[-1]

    def operand(self, depth: int, piped: bool = False) -> str:
        field = self.pick(FIELDS) if self.chance(0.3) else ""
        match self.random.randrange(3 if piped else 0, 9 if depth else 8):
            case 0 | 1 | 2:
                return self.pick(LITERALS)
            case 3 | 4:
                return self.pick(FUNCTIONS) + field
            case 5 | 6:
                return self.pick(self.variables) + field
            case 7:
                return self.pick(FIELDS)
        return f"({self.space()}{self.pipeline(depth - 1)}{self.space()}){field}"

    def pipeline(self, depth: int, loop: bool = False) -> str:
        head = ""
        if self.chance(0.5 if loop else 0.2):
            index = f"{self.declare()}{self.space()},{self.space()}" if loop and self.chance(0.5) else ""
            head = f"{index}{self.declare()}{self.pick((':=', ' := ', ' = '))}"
        commands = [
            self.space(" ").join(self.operand(depth, bool(i) and not j) for j in range(self.pick((1, 1, 1, 2, 3))))
            for i in range(self.pick((1, 1, 1, 2, 3)))
        ]
        return head + f"{self.space()}|{self.space()}".join(commands)

    def control(self, depth: int, loop: bool) -> str:
        keyword = self.pick(("if", "with", "range"))
        scope = len(self.variables)
        text = self.action(keyword, self.pipeline(1, keyword == "range")) + self.body(depth, loop or keyword == "range")
        while self.chance(0.02 if keyword == "range" else 0.2):
            text += self.action("else", keyword, self.pipeline(0)) + self.body(depth, loop)
        if self.chance(0.3):
            text += self.action("else") + self.body(depth, loop or self.chance(0.2))
        if self.chance(0.8):
            del self.variables[scope:]
        return text + self.action("end")

    def definition(self, depth: int, loop: bool, *words: str) -> str:
        outer = self.variables
        self.variables = ["$"] if self.chance(0.9) else [*self.variables]
        text = self.action(*words) + self.body(depth, loop and self.chance(0.3)) + self.action("end")
        self.variables = outer
        return text

    def item(self, depth: int, loop: bool, top: bool) -> str:
        match self.random.randrange(12 if depth else 7):
            case 0 | 1:
                return self.pick(TEXTS)
            case 2:
                return self.pick(("{{/*", "{{- /*")) + self.pick(TEXTS[:-1]) + self.pick(("*/}}", "*/ -}}"))
            case 3 if loop:
                return self.action(self.pick(("break", "continue")))
            case 4 if self.chance(0.4):
                return self.action("template", self.pick(NAMES), *([self.pipeline(1)] if self.chance(0.5) else []))
            case 7 | 8 | 9:
                return self.control(depth - 1, loop)
            case 10:
                return self.definition(depth - 1, loop, "block", self.pick(NAMES), self.pipeline(0))
            case 11 if top:
                return "".join(self.definition(depth - 1, loop, "define", self.pick(NAMES)) for _ in range(2))
        return self.action(self.pipeline(2))

    def body(self, depth: int, loop: bool = False, top: bool = False) -> str:
        return "".join(self.item(depth, loop, top) for _ in range(self.random.randint(top, 2)))


def mutate(random: Random, pieces: Sequence[str], fragments: Sequence[str]) -> str:
    """Join the pieces after deleting, replacing, repeating or inserting one."""
    i = random.randrange(len(pieces) + 1)
    fragment = random.choice(fragments)
    old = "".join(pieces[i : i + 1])
    return "".join([*pieces[:i], random.choice(("", fragment, old * 2, fragment + old)), *pieces[i + 1 :]])


def templates(seed: int, count: int) -> list[str]:
    """Return `count` distinct templates."""
    random = Random(seed)
    found = dict[str, None]()
    while len(found) < count:
        if random.random() < 0.2:  # a literal alone, so that no other error hides a wrong verdict
            literal = mutate(random, random.choice(LITERALS), "0179_.+-abefiopxuU\\'\"d")
            text = f"{{{{ {literal} }}}}"
        else:
            text = _Grammar(random).body(random.randint(0, 3), top=True)
            for _ in range(random.choice((0, 0, 1, 1, 2))):
                text = mutate(random, _PIECES.findall(text), FRAGMENTS)
        found[text] = None
    return list(found)


def disagreements(release: str, texts: Sequence[str]) -> list[tuple[str, str | None, str | None]]:
    """Return each template that only one of us and the release's promtool rejects, with both errors."""
    program = binaries("prometheus", release) / "promtool"
    version = parse(release)
    about = subprocess.run([program, "--version"], check=True, capture_output=True, text=True).stdout
    go = int(re.findall(r"go version:\s+go1\.(\d+)", about)[0])
    assert version is not None
    assert (go >= 23) == (version >= (2, 55)), f"Go 1.{go} has another template syntax than the official {release}"
    theirs = rule_errors(program, ({"alert": "A", "expr": "up", "annotations": {"a": text}} for text in texts))
    assert 0.3 < theirs.count(None) / len(texts) < 0.7, "the verdicts are not balanced"
    verdicts = zip(texts, (template_error(text, version, "A") for text in texts), theirs, strict=True)
    return [(text, ours, error) for text, ours, error in verdicts if (ours is None) != (error is None)]
