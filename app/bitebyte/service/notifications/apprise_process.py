"""The child process of `apprise_job`: `Job` in, `AttemptResult` out. Nodes never import it."""

import asyncio
import contextlib
import io
import os
import pkgutil
import re
import sys
import time
from http import HTTPStatus
from typing import Any, Final

import apprise
import msgspec
import requests
from requests.adapters import BaseAdapter

from bitebyte.service.notifications.apprise_job import Job
from bitebyte.service.notifications.chat_services import SERVICES, reported_error, split_message
from bitebyte.service.outbound.public_client import (
    UNLESS_LISTED,
    AddressForbidden,
    AlertClient,
    AttemptResult,
    PlainHttpForbidden,
)

PART_PAUSE_S: Final = 0.5
"""The pause between the parts of a message. A Discord webhook accepts five requests in 2 s."""

_ACCEPTED: Final = AttemptResult("accepted", 0, 0)


class CheckedTransport(BaseAdapter):
    """Routes every request through `AlertClient`, which checks the target address."""

    def __init__(self, job: Job) -> None:
        super().__init__()
        self._job = job
        self.service = SERVICES[job.url.partition("://")[0]]
        self.failure = AttemptResult("refused", 0, 0, "Apprise could not send to this URL.")
        self.has_checked_address = False

    def send(self, request: requests.PreparedRequest, *_: Any, **__: Any) -> requests.Response:
        """The response has no headers, so `requests` finds no redirect to follow."""
        answer = asyncio.run(self._ask(request))
        if not answer.error and (error := reported_error(self.service, answer.body)):
            answer = AttemptResult("refused", answer.status, answer.duration_ms, error)
        if answer.status == HTTPStatus.TOO_MANY_REQUESTS:
            answer = msgspec.structs.replace(answer, detail=self.service.limit_error)
        if answer.error:
            self.failure = msgspec.structs.replace(answer, body=b"")
            # Plugins would retry some statuses at once, but backoff is the leader's job.
            raise requests.ConnectionError(answer.error)
        if not self._job.body:
            self.has_checked_address = True
            raise requests.ConnectionError("the address was only checked")
        response = requests.Response()
        response.status_code, response.raw = answer.status, io.BytesIO(answer.body)
        response.request = request
        return response

    async def _ask(self, request: requests.PreparedRequest) -> AttemptResult:
        body = request.body.encode() if isinstance(request.body, str) else request.body or b""
        assert isinstance(body, bytes), "nothing is attached"
        headers = {
            name: str(value)
            for name, value in request.headers.items()
            if name.lower() not in ("content-length", "accept-encoding")
        }
        job = self._job
        client = AlertClient(
            allows_loopback=job.allows_loopback, hosts=job.hosts, private_hosts=job.private_hosts
        )
        url = request.url or ""
        try:
            client.parse(url)  # `ask` would return the refusal, with advice for a web address.
            if job.body:
                return await client.ask(request.method or "POST", url, body, headers)
            await client.check(url)
            return _ACCEPTED
        except PlainHttpForbidden:
            # The user typed an Apprise scheme, whose encrypted form ends in "s".
            advice = f"must use {job.url.partition('://')[0]}s://, {UNLESS_LISTED}"
            return AttemptResult("forbidden_address", 0, 0, f"The address {advice}.")
        except AddressForbidden as error:
            return AttemptResult("forbidden_address", 0, 0, f"The address {error}.")
        finally:
            await client.close()


def load_plugin(url: str, asset: apprise.AppriseAsset) -> apprise.NotifyBase | None:
    """Does what `Apprise.instantiate` does, but imports one plugin instead of all 200, which takes
    seconds of CPU without a bytecode cache. None if the URL is invalid."""
    plugin = pkgutil.resolve_name(f"apprise.plugins.{SERVICES[url.partition('://')[0]].plugin}")
    try:
        # `/#` begins the name of a channel, not a fragment.
        arguments = plugin.parse_url(url.replace("/#", "/%23"))
        return plugin(**arguments | {"asset": asset}) if arguments else None
    except Exception:  # noqa: BLE001  plugins reject a URL with all kinds of errors
        return None


def carry_out(job: Job) -> AttemptResult:
    """Runs the job. This replaces the transport of `requests` for the rest of the process."""
    transport = CheckedTransport(job)

    def get_adapter(self: requests.Session, url: str) -> BaseAdapter:
        del self, url
        return transport

    requests.Session.get_adapter = get_adapter
    asset = apprise.AppriseAsset(
        app_id="BiteByte", app_desc="BiteByte", image_url_mask="", image_url_logo=""
    )
    plugin = load_plugin(job.url, asset)
    if plugin is None:
        return transport.failure
    services = apprise.Apprise(plugin, asset=asset)
    if not job.body:
        # Only the plugin knows where it would send. The transport stops its first request.
        services.notify("check")
        return _ACCEPTED if transport.has_checked_address else transport.failure
    # Some chat services find mentions, tags and links even in plain text.
    title, body = (re.sub(r"(?<=[@<\]])", "\N{ZERO WIDTH SPACE}", x) for x in (job.title, job.body))
    for n, (part_title, part) in enumerate(split_message(transport.service, title, body)):
        time.sleep(PART_PAUSE_S if n else 0)  # noqa: TID251  a rate limit, not a condition
        if not services.notify(part, part_title, body_format=apprise.NotifyFormat.TEXT):
            return transport.failure
    return _ACCEPTED


if __name__ == "__main__":
    with contextlib.suppress(OSError):
        os.nice(5)  # Orders have priority.
    result = carry_out(msgspec.json.decode(sys.stdin.buffer.read(), type=Job))
    sys.stdout.buffer.write(msgspec.json.encode(result))
