"""The lifecycle that every application shares. It calls the application and the features."""
