"""The cost of bad messages to a sink."""
