"""Proposes commands at a member, optionally batching orders as a node does under high load."""

import asyncio

from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.orders.placement import PlaceOrder
from bitebyte.node.node import Node
from bitebyte.node.types import NodeError, Outcome, Proposed

BATCH_WINDOW_S = 0.2
"""The batching window. It is long because a run's few clients rarely send at the same time."""


class BatchingProposer:
    """Proposes the commands of one run, with one pending batch of orders per node."""

    def __init__(self, *, in_groups: bool) -> None:
        self._in_groups = in_groups
        self._batches: dict[Node, tuple[list[PlaceOrder], asyncio.Task[list[Outcome]]]] = {}

    async def propose(self, node: Node, command: AnyCommand, *, timeout_s: float) -> Proposed:
        """Proposes a command like `node.propose`. Must be called on that node's loop."""
        if not (self._in_groups and isinstance(command, PlaceOrder)):
            return await node.propose(command, timeout_s=timeout_s)
        if node not in self._batches:
            placing = asyncio.get_running_loop().create_task(self._place(node, timeout_s))
            self._batches[node] = [], placing
        commands, placing = self._batches[node]
        position = len(commands)
        commands.append(command)
        outcome = (await placing)[position]
        if isinstance(outcome, NodeError):
            raise outcome
        return outcome

    async def _place(self, node: Node, timeout_s: float) -> list[Outcome]:
        await asyncio.sleep(BATCH_WINDOW_S)
        commands, _ = self._batches.pop(node)
        return await node.propose_orders(commands, timeout_s=timeout_s)
