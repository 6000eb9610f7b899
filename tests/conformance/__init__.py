"""Every ordered pair of user actions, for each application, on the fake cluster of the test kit."""
