"""Reads each node's local state through the API."""

from bitebyte_e2e.api.bar import Bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.checks import NodeState, Stock


def node_state(name: str, url: str, bar: Bar, *, token: str, at_least: int | None) -> NodeState:
    """Orders and stock of the bar as the node's own database has them.

    A session read with `BiteByte-Min-Index` is answered by the node that was asked, from its
    own rows, no earlier than `at_least`; None: than all that was confirmed. `token` is of the
    bar's merchant.
    """
    consistency = "linearizable" if at_least is None else "session"
    with Client(url, token=token) as client:
        client.min_index = at_least or 0
        orders = list(client.every(f"/bars/{bar.id}/orders", consistency=consistency))
        ingredients = list(client.every(f"/bars/{bar.id}/ingredients", consistency=consistency))
    stock = {
        ingredient["id"]: Stock(
            on_hand=ingredient["stock"]["on_hand"]["base"],
            reserved=ingredient["stock"]["reserved"]["base"],
            available=ingredient["stock"]["available"]["base"],
        )
        for ingredient in ingredients
        if ingredient["tracking"] == "exact"
    }
    return NodeState(name, orders, stock)


def node_states(cluster: Cluster, bar: Bar, *, token: str, at_least: int) -> list[NodeState]:
    """`node_state` of every node, in name order."""
    return [
        node_state(name, url, bar, token=token, at_least=at_least)
        for name, url in sorted(cluster.urls.items())
    ]
