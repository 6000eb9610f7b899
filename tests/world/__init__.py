"""Tests that run the operators in the simulated clusters of tests/support/simulation."""
