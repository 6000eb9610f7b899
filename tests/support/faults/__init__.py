"""Faults between an operator and the API server: a proxy, and the words in which its faults are asked for.

Nothing here knows what the operator runs; every operator's tests can use it.
"""
