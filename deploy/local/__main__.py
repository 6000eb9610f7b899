"""`python3 -m deploy.local`: check the Python version, then run the CLI."""

import sys

if sys.version_info < (3, 15):  # an older python3 must get this line, not a traceback
    sys.exit(f"the local cluster needs Python 3.15 or later; {sys.executable} is {sys.version.split()[0]}")

from .cli import main

sys.exit(main(sys.argv[1:]))
