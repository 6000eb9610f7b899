"""`python -m postgres_operator run | plan | why | crds`, and the programs of its Jobs."""

from common.sdk import run_application
from postgres_operator.application import POSTGRES

run_application(POSTGRES)
