"""Rehearsals: an edit is applied to a disposable copy of a cluster, which is restored from its newest backup.

The copy is an ordinary cluster resource, so the real restore and rollout rules run on it.
"""
