"""Reads each node's local state through the API."""

from bitebyte_e2e.api.bar import Bar
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.checks import NodeState, Stock


def node_state(name: str, url: str, bar: Bar, *, token: str, at_least: int | None) -> NodeState:
    """Returns the bar's orders and stock from this node's own database.

    The read reflects at least the log index `at_least`, or is linearizable if that is None.
    `token` must belong to the bar's merchant.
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
    return [
        node_state(name, url, bar, token=token, at_least=at_least)
        for name, url in sorted(cluster.urls.items())
    ]
