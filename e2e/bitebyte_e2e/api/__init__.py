"""A client for the HTTP API, and the requests and test data that it sends."""
