"""`make demo`: install the three operators, then create, scale, snapshot and restore each application."""
