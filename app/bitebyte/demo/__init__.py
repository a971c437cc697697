"""The demo: three nodes, three databases and a stocked bar on one machine.

Start with `run.run_demo`. It starts each node as a child process with its own embedded PostgreSQL
and loads the bar through the public HTTP API, starting two weeks in the past (`history_clock`). It
then reports each change of a node's role, and restarts any node that exits.
"""
