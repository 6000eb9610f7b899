"""Latency and scale benchmarks. They use an API server without nodes, so that only the operators' work is measured.

`python -m tests.bench` prints JSON. It produces the results in docs/benchmarks.md.
"""
