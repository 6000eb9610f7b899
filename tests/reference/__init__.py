"""Generates the pages in docs/reference/ from the operators. `make docs` writes them."""
