"""Generate PromQL from a seed: expressions that follow the grammar of some release, and mutations of them.

The generator knows nothing about versions or verdicts. Those come from the real programs.
"""

from __future__ import annotations

import random
import re
from collections.abc import Sequence

from prom_operator.config.promql.functions import AGGREGATIONS, FUNCTIONS, MATRIX, SCALAR, STRING, VECTOR

FLAGS = (
    "promql-experimental-functions",
    "promql-duration-expr",
    "promql-extended-range-selectors",
    "promql-binop-fill-modifiers",
    "promql-unquoted-utf8-names",
    "utf8-names",
)
"""The feature flags that change the PromQL of some release."""


def _words(common: str, rare: str) -> tuple[list[str], list[str]]:
    """Return words that every release accepts, and words that are new, unusual or wrong."""
    return common.strip(" ").split(" "), rare.strip(" ").split(" ")


METRICS = _words(
    "up http_requests_total job:errors:rate5m _x :a sum count offset by without and start group fill",
    "anchored smoothed step range min_of limitk fill_left bool on atan2 inf SUM a.b é 日本 a² :é a. info",
)
LABELS = _words(
    "job le namespace a b on bool offset sum group_left atan2 end",
    r"""__name__ "a" 'a.b' `b` "" "\xff" "__name__" "namespace" a:b a.b é without nan smoothed step fill 1a""",
)
NUMBERS = _words(
    "0 1 2 0.5 .5 5. 1e3 1E-3 1.5e+2 0x1F 017 08 Inf NaN inf 100",
    "1_000 1__0 1_ 1_.5 1._5 1e1_0 0x_f 0x1e 0xe 0x1ee 0x1_e 0x12e 0x 0x1.8 0b1 1e 1e999 1e19 1e-10 0.0001 1.2.3 5m "
    "1h30m 0s 0x8000000000000000 9223372037 077777777777",
)
DURATIONS = _words(
    "5m 1h 30s 1d 2w 1y 100ms 1h30m 1m1ms",
    "300 1.5 0 0s 0m0s 1e3 0x10 1_0 1.5m 5M 1m1h 1s1s 5 292y 293y 1e30 inf nan 5mm 1hs 1_0m $__interval",
)
STRINGS = _words(
    r""" "a" 'b' `c\d` "" "a\"b" '\'' "\\." "\n\t" "\x41\101" "\u00e9" "é😀" "#" "}" "[" '"' """,
    r""" "\." "\'" '\"' "\xf" "\xff" "\400" "\18" "\ud800" "\U0001F600" "\U00110000" """ + '"\ufffd" "\n" `\n`',
)
REGEX_PARTS = _words(
    r"a b5 é . .* .+ a? | (a|b) (?:x)* [a-z] [^/]+ \d+ \. \w{2,3} ^ $ (?i) [\w-.] () - { } ]",
    r"( ) [ * + ? {2} {0} {2,1} {1001} {,3} {02} (a{40}){40} \b \B \A \z \Z \C \1 \12 \8 \Q \E \pL \p{Greek} \p{Foo} "
    r"\p{Letter} \PN \x{41} \x{110000} \x4 \u002F \_ \e [z-a] [a-\d] [[:alpha:]] [[:foo:]] []a] [^] (?P<n>a) (?<n>a) "
    r"(?P<>a) (?=a) (?!a) (?s:.) (?-i) (?-) (?x) *? ++ \ ",
)
OPERATORS = _words("+ - * / % ^ atan2 == != < <= > >=", "</ >/ ATAN2 = =~ ** && <> and")
SPACES = (["", " ", " ", " "], ["\n", "\t", "\r\n", " # note ] ' {\n", "#\r", "\u00a0", "\f"])
_TOKEN = re.compile(r"""\w+|"[^"]*"|\S|\s+""")
_INSERTED = [*"()[]{},:@-+^.\"'`#\\_e0 ", " offset ", " by ", " bool ", " on() ", "[5m]", "[5m:]", " anchored", " @ 1"]


def expressions(seed: int, count: int) -> list[str]:
    """Return `count` expressions, of which each release accepts about half."""
    rng = random.Random(seed)
    result = []
    for _ in range(count):
        writer = _Writer(rng, rarity=rng.choice([0, 0.02, 0.05, 0.1, 0.3]))
        text = writer.expression(rng.choice([VECTOR, VECTOR, VECTOR, SCALAR, MATRIX]), rng.randrange(4))
        result.append(_mutated(rng, text) if rng.random() < 0.25 else text)
    return result


def _mutated(rng: random.Random, text: str) -> str:
    parts = _TOKEN.findall(text) if rng.random() < 0.7 else list(text)
    at = rng.randrange(len(parts))
    other = rng.choice(parts)
    edits = [[], [other], [parts[at], other], [parts[at].upper()], [rng.choice(_INSERTED), parts[at]]]
    parts[at : at + 1] = rng.choice([*edits, [parts[at], rng.choice(_INSERTED)]])
    return "".join(parts)


class _Writer:
    def __init__(self, rng: random.Random, rarity: float) -> None:
        self.rng = rng
        self.rarity = rarity

    def rare(self, factor: float = 1) -> bool:
        return self.rng.random() < self.rarity * factor

    def maybe(self, text: str, chance: float = 0.5) -> str:
        return text if self.rng.random() < chance else ""

    def pick(self, words: tuple[Sequence[str], Sequence[str]], factor: float = 1) -> str:
        return self.rng.choice(words[self.rare(factor)])

    def join(self, *parts: str) -> str:
        return "".join(part + self.pick(SPACES, 0.1) for part in parts[:-1]) + parts[-1]

    def listed(self, opening: str, items: list[str], closing: str) -> str:
        return self.join(opening, self.join(",", "").join(items), closing)

    def expression(self, type_: str, depth: int) -> str:
        if self.rare(0.2):
            type_ = self.rng.choice([SCALAR, STRING, VECTOR, MATRIX])
        if self.rng.random() < 0.08:
            return self.join("(", self.expression(type_, depth), ")") + (self.modifiers() if self.rare() else "")
        if type_ == STRING:
            return self.pick(STRINGS)
        if type_ == MATRIX:
            return self.matrix(depth)
        if depth <= 0:
            operand = self.pick(NUMBERS, 2) if type_ == SCALAR else self.selector() + self.modifiers()
            return self.maybe(self.rng.choice(["-", "+", "- -"]), 0.1) + operand
        forms = [self.binary, self.call, self.aggregation if type_ == VECTOR else self.binary]
        return self.rng.choice(forms)(type_, depth - 1)

    def selector(self) -> str:
        if self.rng.random() < 0.2:
            return self.matchers()
        return self.pick(METRICS) + (self.matchers() if self.rng.random() < 0.5 else "")

    def matchers(self) -> str:
        items = [self.matcher() for _ in range(self.rng.choice([0, 1, 1, 1, 2, 3]))]
        return self.listed("{", items, self.maybe(",", 0.1 * bool(items)) + "}")

    def matcher(self) -> str:
        if self.rare(0.3):
            return self.pick(STRINGS)
        operator = self.rng.choice(["=", "=", "!=", "=~", "=~", "!~"])
        if "~" not in operator or self.rare():
            return self.join(self.pick(LABELS), operator, self.pick(STRINGS))
        pattern = "".join(self.pick(REGEX_PARTS, 2) for _ in range(self.rng.randint(1, 3)))
        quoted = self.rng.choice([f"`{pattern}`", '"' + pattern.replace("\\", "\\\\") + '"'])
        return self.join(self.pick(LABELS), operator, quoted)

    def matrix(self, depth: int) -> str:
        if self.rng.random() < 0.6:
            operand = self.selector() + (self.modifiers() if self.rare(2) else "")
            return operand + self.join("[", self.duration(), "]") + self.modifiers()
        inner = self.expression(VECTOR, depth - 1)
        step = self.maybe(self.duration())
        return (
            (inner if self.rare() else f"({inner})")
            + self.join("[", self.duration(), ":", step, "]")
            + self.modifiers()
        )

    def modifiers(self) -> str:
        time = self.rng.choice(["start()", "end()", self.pick(NUMBERS), "-" + self.pick(NUMBERS), "+ 1"])
        parts = [self.maybe(f" offset {self.maybe('-', 0.3)}{self.duration()}", 0.2), self.maybe(f" @ {time}", 0.1)]
        while self.rare(0.5):
            parts.append(self.rng.choice([" anchored", " smoothed", " offset 1m", " @ 1"]))
        self.rng.shuffle(parts)
        return "".join(parts)

    def duration(self, depth: int = 2) -> str:
        if not depth or not self.rare(2):
            return self.pick(DURATIONS)
        first = self.duration(depth - 1)
        second = self.duration(depth - 1)
        arithmetic = self.join(first, self.rng.choice("+-*/%^"), self.rng.choice([second, second, "2", "0", "(0)"]))
        extreme = self.rng.choice(["min_of", "max_of", "min", "MAX"]) + self.listed("(", [first, second], ")")
        forms = [arithmetic, f"({arithmetic})", f"({first})", f"-{first}", f"+{first}", "step()", "range()", extreme]
        return self.rng.choice(forms)

    def labels(self) -> str:
        items = [self.pick(LABELS) for _ in range(self.rng.randrange(3))]
        return self.listed("(", items, self.maybe(",", 0.1 * bool(items)) + ")")

    def binary(self, type_: str, depth: int) -> str:
        sides = [type_, self.rng.choice([type_, type_, SCALAR])]
        self.rng.shuffle(sides)
        vectors = SCALAR not in sides or self.rare()
        is_set = vectors and self.rng.random() < 0.3
        parts = [self.rng.choice(["and", "or", "unless", "OR"]) if is_set else self.pick(OPERATORS)]
        if (parts[0][0] in "=!<>" and (type_ == SCALAR or self.rng.random() < 0.3)) != self.rare(0.3):
            parts.append("bool")
        if vectors and self.rng.random() < 0.4:
            parts.append(self.join(self.rng.choice(["on", "ignoring"]), self.labels()))
            if (not is_set or self.rare()) and self.rng.random() < 0.5:
                parts.append(self.rng.choice(["group_left", "group_right"]) + self.maybe(self.labels(), 0.8))
        while self.rare():
            fill = self.rng.choice(["fill", "fill_left", "fill_right"])
            parts.append(self.join(fill, "(", self.maybe("-", 0.2) + self.pick(NUMBERS), ")"))
        return " ".join([self.expression(sides[0], depth), *parts, self.expression(sides[1], depth)])

    def call(self, type_: str, depth: int) -> str:
        new = self.rare(2)
        names = [n for n, f in FUNCTIONS.items() if f.result == type_ and (f.feature.since > (2, 42)) == new]
        name = "info" if type_ == VECTOR and self.rare(0.5) else self.rng.choice(names)
        signature = FUNCTIONS[name]
        count = self.rng.randint(signature.min_arguments, min(signature.max_arguments, signature.min_arguments + 2))
        if self.rare(0.5):
            count = self.rng.choice(
                [
                    max(signature.min_arguments - 1, 0),
                    min(signature.max_arguments, 12),
                    min(signature.max_arguments, 12) + 1,
                ]
            )
        types = [*signature.parameters, *(signature.parameters[-1:] or [SCALAR]) * count][:count]
        arguments = [self.expression(each, depth if count < 6 else 0) for each in types]
        if name == "info" and count > 1 and not self.rare():
            arguments[1] = self.matchers() + self.modifiers()
        return self.join(name, self.listed("(", arguments, ")"))

    def aggregation(self, _: str, depth: int) -> str:
        name = self.rng.choice([n for n, a in AGGREGATIONS.items() if not a.feature.flag or self.rare(3)])
        body = self.listed("(", [self.expression(each, depth) for each in AGGREGATIONS[name].parameters], ")")
        grouping = self.join(self.rng.choice([" by", " without", " BY"]), self.labels())
        return self.join(name, *self.rng.choice([[body], [grouping, body], [body, grouping]]))
