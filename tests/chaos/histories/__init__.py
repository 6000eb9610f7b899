"""Random histories: users' actions instead of faults. See docs/development/histories.md."""
