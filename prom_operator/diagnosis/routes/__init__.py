"""Why an alert is not delivered: its way from Prometheus, through the routes of an Alertmanager, to a receiver."""
