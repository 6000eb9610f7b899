"""Rehearsals: an edit is applied to a disposable copy of a cluster, which is restored from its newest backup.

The copy is an ordinary cluster resource, so the real restore and rollout rules run on it.

The rehearsal owns the copy, so the garbage collector removes it. A plan that changes the phase has no steps, so a
result is stored before the copy is deleted. Where a spec cannot express the isolation, the rules ask `is_copy`.
"""
