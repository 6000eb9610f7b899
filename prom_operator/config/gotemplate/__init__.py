"""Check the syntax of Go templates (text/template) without executing them."""
