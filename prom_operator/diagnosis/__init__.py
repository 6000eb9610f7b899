"""Pure checks of why a valid monitor, rule or route has no effect. The `triad` command and the operator share them."""
