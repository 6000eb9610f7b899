"""Generate the Alertmanager configuration from a base configuration and AlertmanagerConfigs."""
