"""The toy operator as a process, for tests."""

from common.control.commands.cli import main
from tests.toy.operator import OPERATOR

raise SystemExit(main(OPERATOR))
