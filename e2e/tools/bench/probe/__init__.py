"""What `make profile` puts into the nodes of a cluster that it throws away afterwards."""
