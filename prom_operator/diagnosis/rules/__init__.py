"""Why a PrometheusRule does not fire or record, after a server has selected it."""
