"""Checks that reject an edit which the schema allows, but which would harm a running cluster."""
