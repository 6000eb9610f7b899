"""Builders, fakes, simulators and process helpers that the test suites share."""
