"""Compare our generated configuration with what prometheus-operator generates for the same resources.

`cases/` holds the resources, and tests/golden/prom/parity/ holds the output of prometheus-operator, recorded by `make
parity-record`. The unit tests compare with that recording, so they need no API server. `make parity` runs both
operators in turn on one API server and compares their Secrets. Then `test_swap.py` swaps the operators on an existing
stack, and back. CI runs neither target, because it does not build prometheus-operator.
"""
