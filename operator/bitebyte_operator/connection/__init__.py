"""The API server's address and credentials, shared by requests and watches. Start with `login`."""
