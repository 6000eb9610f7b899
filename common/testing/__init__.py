"""Helpers for the tests of an operator."""
