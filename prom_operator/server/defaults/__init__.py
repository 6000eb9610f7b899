"""What a spec leaves out: the operator's settings, safe defaults and versions."""
