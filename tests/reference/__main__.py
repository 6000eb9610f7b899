"""Write the reference pages and the picture of `triad plan`."""

from tests.reference import plan_picture
from tests.reference.operators import ROOT
from tests.reference.pages import PAGES, render

if __name__ == "__main__":
    for name in PAGES:
        (ROOT / "docs/reference" / name).write_text(render(name), encoding="utf-8")
    plan_picture.PICTURE.write_text(plan_picture.render(), encoding="utf-8")
