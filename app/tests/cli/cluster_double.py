"""A stub node: a small HTTP server that sends the same response to every request."""

import contextlib
import json
import threading
from collections.abc import Generator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import NamedTuple


def cluster_body(*, leader: str | None, term: int = 3, healthy: str = "123") -> dict[str, object]:
    """Returns a cluster status body with three members. `leader` is "1", "2", "3" or None."""
    return {
        "cluster_id": "7",
        "term": term,
        "leader_id": leader,
        "members": [
            {
                "id": number,
                "name": f"node-{number}",
                "role": "leader" if number == leader else "follower",
                "voter": True,
                "commit_index": 1_234,
                "applied_index": 1_230,
                "lag": 4,
                "version": "0.1.0",
                "healthy": number in healthy,
            }
            for number in "123"
        ],
        "state": {"index": 1_230, "hash": "ab"},
    }


class ReceivedRequest(NamedTuple):
    method: str
    path: str
    headers: dict[str, str]
    body: bytes


@contextlib.contextmanager
def serve(
    body: object,
    *,
    status: int = 200,
    content_type: str = "application/json",
    heard: list[ReceivedRequest] | None = None,
) -> Generator[str]:
    """Serves `body` on a free port, yields the URL, and appends each request to `heard`."""
    content = json.dumps(body).encode()

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.do_GET()

        def do_GET(self) -> None:
            length = int(self.headers.get("Content-Length", 0))
            request = ReceivedRequest(
                self.command, self.path, dict(self.headers.items()), self.rfile.read(length)
            )
            if heard is not None:
                heard.append(request)
            self.send_response(status)
            self.send_header("Content-Type", content_type)
            self.send_header("Content-Length", str(len(content)))
            self.send_header("BiteByte-Index", "1230")
            self.end_headers()
            self.wfile.write(content)

        def log_message(self, format: str, *args: object) -> None:
            """Suppresses the base class's logging to stderr."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever, args=(0.01,))
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_port}"
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
