"""`kubectl bar void`: runs `bitebyte log void` in a pod. The members decide whether that is safe,
so it needs no operator."""

from bitebyte_kubectl.bar import Bar, pods_of
from bitebyte_kubectl.kubectl import Failure


def void(bar: Bar, entry: int | None, *, ignore_unreachable: bool, discard_orders: bool) -> str:
    """What the member says. Without `entry` nothing is changed. Raises Failure."""
    ready = sorted(pod.name for pod in pods_of(bar) if pod.is_ready and not pod.is_deleting)
    if not ready:
        raise Failure(f"{bar.name} has no ready pod. See: {bar.kubectl.line('bar', 'explain')}")
    words = [] if entry is None else [str(entry)]
    words += ["--ignore-unreachable"] * ignore_unreachable + ["--discard-orders"] * discard_orders
    said = bar.kubectl.run(
        "exec", ready[0], "--container=node", "--", "bitebyte", "log", "void", *words
    )
    return said.replace("this command with ", "this command with --entry ").rstrip()
