"""Two baselines that implement the order route with FastAPI and asyncpg, on a PostgreSQL primary
with two synchronous standbys (ANY 1).

`obvious` is a competent first implementation. `tuned` removes every avoidable round trip and
lock. Both hold the same bars and serve the same requests.
"""
