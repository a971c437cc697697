"""A webhook receiver that leaves one request without a response."""

import json
import threading
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from bitebyte_e2e.api.client import Json
from bitebyte_e2e.waiting import DEADLINE_S


@dataclass
class Receiver:
    """What has arrived so far. May be read from any thread."""

    unanswered: int
    """Which request gets no answer, counted from 1."""
    url: str = ""
    events: list[Json] = field(default_factory=list[Json])
    """In the order of their arrival, repeats too."""
    holds: threading.Event = field(default_factory=threading.Event)
    """That request is here, and its sender waits."""
    lets_go: threading.Event = field(default_factory=threading.Event)
    """Set by the test: its connection ends."""

    @property
    def order_ids(self) -> list[str]:
        """In the order in which they were told first."""
        return list(dict.fromkeys(event["data"]["order_id"] for event in list(self.events)))


@contextmanager
def receiving(*, unanswered: int) -> Generator[Receiver]:
    """A receiver on a free port for the length of a `with`."""
    receiver = Receiver(unanswered)

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            receiver.events.append(json.loads(body))
            if len(receiver.events) == receiver.unanswered:
                receiver.holds.set()
                receiver.lets_go.wait(DEADLINE_S)
                return
            self.send_response(204)
            self.end_headers()

        def log_message(self, format: str, *args: object) -> None:
            """Nothing: it is all in `events`."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    receiver.url = f"http://127.0.0.1:{server.server_port}/hook"
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    try:
        yield receiver
    finally:
        receiver.lets_go.set()
        server.shutdown()
        server.server_close()
        thread.join()
