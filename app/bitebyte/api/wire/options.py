"""Which protocol a server speaks with. Nothing else imports what reaches into uvicorn."""

from functools import partial
from typing import Any, Final

import structlog
import uvicorn

from bitebyte.api.hot_orders import HotOrders
from bitebyte.api.hot_reads import HotReads
from bitebyte.api.http.edge import Edge
from bitebyte.api.wire.idle_connections import IDLE_S_MAX, IdleConnections
from bitebyte.api.wire.order_groups import OrderGroups
from bitebyte.api.wire.refusal_pace import RefusalPace

UVICORN_KNOWN: Final = "0.54.0"
"""Whose `HttpToolsProtocol` was read beside `http_protocol.py` and `short_way.py`."""

log = structlog.get_logger()


def protocol_options(
    edge: Edge, orders: HotOrders, reads: HotReads, *, connections_max: int
) -> dict[str, Any]:
    """For the `uvicorn.Config` of one server.

    Another version of uvicorn gets documented settings only: the same answers, more slowly, and
    without a deadline for the head of a request.
    """
    if uvicorn.__version__ != UVICORN_KNOWN:
        log.warning("http.unknown_uvicorn", found=uvicorn.__version__, known=UVICORN_KNOWN)
        # Of its two parsers, this one bounds the size of a head.
        return {
            "http": "h11",
            "timeout_keep_alive": IDLE_S_MAX,
            "limit_concurrency": connections_max,
        }
    from bitebyte.api.wire.short_way import ShortWayProtocol

    return {
        "http": partial(
            ShortWayProtocol,
            edge=edge,
            orders=orders,
            reads=reads,
            groups=OrderGroups(orders, edge.meter),
            pace=RefusalPace(),
            idle=IdleConnections(),
            connections_max=connections_max,
        )
    }
