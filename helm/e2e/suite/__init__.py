"""The end-to-end suite of the Helm chart."""
