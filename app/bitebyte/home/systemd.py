"""Sends readiness and watchdog notifications to systemd; see sd_notify(3)."""

import os
import socket


def is_asked() -> bool:
    """Returns whether systemd expects notifications from this process."""
    return "NOTIFY_SOCKET" in os.environ


def notify(state: str) -> None:
    """Sends a state such as `READY=1`. Does nothing unless systemd started this process."""
    address = os.environ.get("NOTIFY_SOCKET")
    if not address:
        return
    if address.startswith("@"):  # a socket in the abstract namespace
        address = f"\0{address[1:]}"
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as telling:
        telling.sendto(state.encode(), address)
