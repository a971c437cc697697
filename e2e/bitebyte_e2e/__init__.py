"""The end-to-end harness: real processes, real databases, and a client that knows only the API.

Start with `nodes.cluster`, which runs and kills nodes. `api.client` calls the HTTP API. In
`orders`, `workload` places concurrent orders, `history` records the responses, and `checks`
compares them with each node's state. The harness imports the product only to prepare or read a
node's database. The modules at this level serve all subjects.
"""
