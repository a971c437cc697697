"""The recorded scenario's mail settings and alert destinations."""

import socket
from collections.abc import Awaitable, Callable
from typing import Any

from bitebyte.service.notifications.push_keys import make_key_pair, to_text


async def set_up_alerts(ask: Callable[..., Awaitable[Any]], providers_url: str) -> None:
    """Sets up and removes alert destinations, so that a node that opens the recording sends
    nothing. `ask` must call as an administrator."""
    server = {"host": "127.0.0.1", "sender": "bar@example.org", "site_url": providers_url}
    with socket.socket() as closed:  # nothing listens here, so the test mail records an error
        closed.bind(("127.0.0.1", 0))
        await ask("PUT", "/api/v1/admin/mail", server | {"port": closed.getsockname()[1]})
        await ask("POST", "/api/v1/admin/mail/test")
    added = await ask("POST", "/api/v1/me/destinations/email")
    await ask("PUT", f"/api/v1/destinations/{added['id']}/topics", {"topics": []})
    await ask("POST", f"/api/v1/destinations/{added['id']}/test")
    keys = {"p256dh": make_key_pair()[0], "auth": to_text(bytes(16))}
    browser = {"name": "Phone", "endpoint": f"{providers_url}/push", "keys": keys}
    added = await ask("POST", "/api/v1/me/destinations/push", browser)
    await ask("DELETE", f"/api/v1/destinations/{added['id']}")
    await ask("DELETE", "/api/v1/admin/mail")
    added = await ask("POST", "/api/v1/me/destinations/phone", {"name": "Phone"})
    await ask("DELETE", f"/api/v1/destinations/{added['destination_id']}")
