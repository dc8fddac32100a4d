"""Clients and bridges over slow and unreliable links, against Carillon and Mosquitto."""
