"""The cost of an HTTP authentication source."""
