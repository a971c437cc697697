"""Times an order's way to the staff's stream on each node of an idle cluster:
`python -m bench.stream_lag`."""

import argparse
import statistics
import tempfile
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from typing import Final

from bench.listeners import BETWEEN_EVENTS_S
from bench.menu import BAR_INGREDIENTS
from bitebyte_e2e.api.bar import open_bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.api.event_stream import StreamEvent, open_events
from bitebyte_e2e.nodes.cluster import running_cluster
from bitebyte_e2e.waiting import pause

ORDERS: Final = 40


def _arrival_s(events: Iterator[StreamEvent]) -> float:
    next(event for event in events if event.kind == "order.placed")
    return time.perf_counter()


def main() -> None:
    argparse.ArgumentParser(prog="python -m bench.stream_lag", description=__doc__).parse_args()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="bitebyte-bench-")))
        folder.chmod(0o755)
        cluster = stack.enter_context(running_cluster(folder / "ours", seed=1))
        leader = cluster.wait_leader().name
        client = stack.enter_context(Client(cluster.urls[leader]))
        bar = open_bar(client, slug="heard", ingredients=BAR_INGREDIENTS)
        path, token = f"/api/v1/bars/{bar.id}/events", client.token or ""
        streams = [
            stack.enter_context(open_events(url + path, token=token))
            for url in cluster.urls.values()
        ]
        readers = stack.enter_context(ThreadPoolExecutor(len(streams)))
        body = {"lines": [{"product_id": bar.products["Negroni"], "quantity": 1}]}
        delays_s = list[list[float]]()
        for _ in range(ORDERS):
            arrivals_s = readers.map(_arrival_s, streams)
            pause(BETWEEN_EVENTS_S)
            key, began_s = {"Idempotency-Key": uuid.uuid4().hex}, time.perf_counter()
            client.expect(201, "POST", f"/bars/{bar.id}/orders", json=body, headers=key)
            delays_s.append([at_s - began_s for at_s in arrivals_s])
        for name, of_node in zip(cluster.urls, zip(*delays_s, strict=True), strict=True):
            role = "leader" if name == leader else "follower"
            print(f"{name} ({role}): median {1e3 * statistics.median(of_node):.1f} ms")


if __name__ == "__main__":
    main()
