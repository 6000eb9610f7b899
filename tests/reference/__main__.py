"""Write the reference pages."""

from tests.reference.operators import ROOT
from tests.reference.pages import PAGES, render

if __name__ == "__main__":
    for name in PAGES:
        (ROOT / "docs/reference" / name).write_text(render(name), encoding="utf-8")
