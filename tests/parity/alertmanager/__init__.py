"""Compare the configuration and flags of Alertmanagers with those that prometheus-operator generates.

`make parity` runs test_live.py, which also checks that the recording in tests/golden/prom/ is current. To rewrite the
recording, run `python -m tests.parity.alertmanager` with KUBECONFIG set to an API server without nodes.
"""
