"""Decide whether Go's text/template package would parse a template. Source: https://pkg.go.dev/text/template.

The parser takes linear time and does not recurse. It keeps only what the verdict depends on, and builds no tree.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, field

from prom_operator.config.gotemplate.lexer import TemplateError, Token, lex
from prom_operator.config.gotemplate.literals import unquote

MAX_DEPTH = 1000
"""Limit on nested blocks, and on nested parentheses."""
NEWEST_GO = (1, 99)
_MULTILINE_SINCE = (1, 16)
_BREAK_SINCE = (1, 18)
_ELSE_WITH_SINCE = (1, 23)
BUILTINS = frozenset({
    "and", "or", "not", "len", "index", "slice", "print", "printf", "println", "html", "js", "urlquery", "call",
    "eq", "ne", "lt", "le", "gt", "ge",
})  # fmt: skip
_KEYWORDS = frozenset({"if", "range", "with", "else", "end", "define", "block", "template", "break", "continue"})
_CONSTANT_KINDS = frozenset({"number", "character", "string", "dot"})
_CONSTANT_WORDS = frozenset({"true", "false", "nil"})


def template_error(
    text: str,
    functions: Container[str],
    *,
    variables: Iterable[str] = (),
    name: str = "",
    go: tuple[int, int] = NEWEST_GO,
    unavailable: Mapping[str, str] | None = None,
) -> str | None:
    """Return why Go would not parse a template, or None. The message can quote a few characters of the text.

    `functions` are those that the program adds to Go's own. `variables`, such as `$labels`, are declared by actions
    that the program puts before the text. `name` is that of the template itself, which the text cannot define again.
    `go` is the release that built the program. `unavailable` has the messages for functions of other versions.
    """
    if "{{" not in text:
        return None
    declared = dict.fromkeys(("$", *variables))
    parser = _Parser(text, functions, unavailable or {}, go, _Template(name.encode(), declared, len(declared) == 1))
    try:
        parser.parse()
    except TemplateError as error:
        line = text.count("\n", 0, error.at) + 1
        return f"line {line}: {error}" if "\n" in text.rstrip() else str(error)
    return None


@dataclass(slots=True)
class _Template:
    """The outermost template, or the body of a `define` or `block`, which sees no outer variables or loops."""

    name: bytes
    variables: dict[str, None]
    """The variables in scope, in the order of their declaration."""
    empty: bool = True
    loops: int = 0


@dataclass(slots=True)
class _Block:
    """An action that awaits its `end`, with the template that it is in and the number of variables before it."""

    keyword: Token
    outer: _Template
    variables: int
    in_else: bool = False


@dataclass(slots=True)
class _Parser:
    text: str
    functions: Container[str]
    unavailable: Mapping[str, str]
    go: tuple[int, int]
    template: _Template
    blocks: list[_Block] = field(default_factory=list)
    defined: set[bytes] = field(default_factory=set)

    def parse(self) -> None:
        for tokens in lex(self.text, self.go):
            if tokens is None:
                self.template.empty = False
            else:
                self._action(tokens)
        if self.blocks:
            keyword = self.blocks[-1].keyword
            raise TemplateError(f"{{{{ {keyword} }}}} has no {{{{ end }}}}", keyword.at)
        self._finish_template(0)

    def _action(self, tokens: list[Token]) -> None:
        first = tokens[0]
        if self.go < _MULTILINE_SINCE and "\n" in self.text[first.at : tokens[-1].at]:
            raise self._too_old("a line break in an action", first)
        if first.text not in ("define", "end"):
            self.template.empty = False
        match first.text:
            case "if" | "with" | "range":
                self._open(first)
                self._pipeline(tokens, 1, loop=first.text == "range")
                self.template.loops += first.text == "range"
            case "else":
                self._else(tokens)
            case "end":
                self._end(tokens)
            case "define" | "block" | "template":
                self._named(tokens)
            case "break" | "continue":
                _expect_close(tokens[1])
                if self.go < _BREAK_SINCE:
                    raise self._too_old(f"{{{{ {first} }}}}", first)
                if not self.template.loops:
                    raise TemplateError(f"{{{{ {first} }}}} is outside {{{{ range }}}}", first.at)
            case _:
                self._pipeline(tokens, 0)

    def _open(self, keyword: Token) -> None:
        if len(self.blocks) == MAX_DEPTH:
            raise TemplateError(f"more than {MAX_DEPTH} nested blocks", keyword.at)
        self.blocks.append(_Block(keyword, self.template, len(self.template.variables)))

    def _else(self, tokens: list[Token]) -> None:
        """Start another branch. The parser, unlike the executor, keeps the variables of the previous one in scope."""
        block = self.blocks[-1] if self.blocks else None
        chained = tokens[1]
        if block is None or block.in_else or block.outer is not self.template:
            raise TemplateError("unexpected {{ else }}", tokens[0].at)
        if chained.text not in ("if", "with"):
            _expect_close(chained)
            block.in_else = True
            self.template.loops -= block.keyword.text == "range"
        elif chained.text != block.keyword.text:
            raise TemplateError(f"{{{{ else {chained} }}}} cannot follow {{{{ {block.keyword} }}}}", chained.at)
        elif chained.text == "with" and self.go < _ELSE_WITH_SINCE:
            raise self._too_old("{{ else with }}", chained)
        else:
            self._pipeline(tokens, 2)

    def _end(self, tokens: list[Token]) -> None:
        _expect_close(tokens[1])
        if not self.blocks:
            raise TemplateError("unexpected {{ end }}", tokens[0].at)
        block = self.blocks.pop()
        if block.outer is not self.template:
            self._finish_template(block.keyword.at)
            self.template = block.outer
        self.template.loops -= block.keyword.text == "range" and not block.in_else
        while len(self.template.variables) > block.variables:
            self.template.variables.popitem()

    def _named(self, tokens: list[Token]) -> None:
        """Parse an action that defines a named template, invokes one, or does both."""
        keyword, name = tokens[:2]
        if name.kind != "string":
            raise TemplateError(f"{{{{ {keyword} }}}} requires a name in quotes", name.at)
        if keyword.text == "define":
            _expect_close(tokens[2])
            if self.blocks:
                raise TemplateError("{{ define }} cannot be inside another block", keyword.at)
        elif keyword.text == "block" or tokens[2].kind != "close":
            self._pipeline(tokens, 2)
        if keyword.text != "template":
            self._open(keyword)
            self.template = _Template(unquote(name.text), {"$": None})

    def _finish_template(self, at: int) -> None:
        """Record a definition. A name can have any number of empty definitions, but only one with content."""
        if self.template.empty:
            return
        if self.template.name in self.defined:
            raise TemplateError(f"template {self.template.name[:40].decode(errors='replace')!r} is defined twice", at)
        self.defined.add(self.template.name)

    def _pipeline(self, tokens: list[Token], start: int, loop: bool = False) -> None:
        """Parse the rest of an action: commands between pipes, whose operands can be pipelines in parentheses."""
        i = self._declarations(tokens, start, loop)
        depth = 0
        previous = "start"  # of a pipeline; or "pipe", "constant" or "value"
        while True:
            token = tokens[i]
            after_operand = previous in ("constant", "value")
            i += 1
            if token.kind == "close" or token.text == ")":
                if previous == "start":
                    raise TemplateError(f"missing value before {token}", token.at)
                if (token.kind == "close") != (depth == 0):
                    raise TemplateError("unbalanced parentheses", token.at)
                if depth == 0:
                    return
                previous = "value"
                depth -= 1
            elif token.text == "|" and after_operand:
                previous = "pipe"
            elif after_operand and not token.spaced:
                if token.kind != "field" or previous == "constant":
                    raise _unexpected(token)
            elif token.text == "(":
                if depth == MAX_DEPTH:
                    raise TemplateError(f"more than {MAX_DEPTH} nested parentheses", token.at)
                i = self._declarations(tokens, i)
                previous = "start"
                depth += 1
            else:
                previous = self._operand(token, piped=previous == "pipe")

    def _declarations(self, tokens: list[Token], i: int, loop: bool = False) -> int:
        """Declare the variables at the start of a pipeline, and return the index after them.

        Go checks an assignment only when it executes it, so `=` declares a variable too.
        """
        if loop and tokens[i].kind == "variable" and tokens[i + 1].text == "," and tokens[i + 2].kind == "variable":
            self.template.variables.setdefault(tokens[i].text)
            i += 2
        if tokens[i].kind == "variable" and tokens[i + 1].text in (":=", "="):
            self.template.variables.setdefault(tokens[i].text)
            i += 2
        return i

    def _operand(self, token: Token, piped: bool) -> str:
        if token.kind in _CONSTANT_KINDS or token.text in _CONSTANT_WORDS:
            if piped:
                raise TemplateError(f"{token} cannot follow a pipe; name a function, such as printf", token.at)
            return "constant"
        if token.kind == "sign" or token.text in _KEYWORDS:
            raise _unexpected(token)
        if token.kind == "variable" and token.text not in self.template.variables:
            raise TemplateError(f"undefined variable {token}", token.at)
        if token.kind == "word" and token.text not in BUILTINS and token.text not in self.functions:
            raise TemplateError(self.unavailable.get(token.text, f"unknown function {token}"), token.at)
        return "value"

    def _too_old(self, syntax: str, token: Token) -> TemplateError:
        return TemplateError(f"{syntax} requires a newer version: this one is built with Go 1.{self.go[1]}", token.at)


def _expect_close(token: Token) -> None:
    if token.kind != "close":
        raise _unexpected(token)


def _unexpected(token: Token) -> TemplateError:
    return TemplateError(f"unexpected {str(token)!r}", token.at)
