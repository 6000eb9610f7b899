"""Fault injection between an operator and the API server: a proxy, and the rules that configure it.

The package is independent of any application, so every operator's tests can use it.
"""
