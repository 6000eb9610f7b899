"""Real clients that connect by following docs/connect.md."""
