"""Runs the operator against a real Kubernetes API server, with fake kubelets."""
