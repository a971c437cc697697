"""A fake payment provider and push service on loopback, for the recorded scenario."""

import json
import threading
from collections.abc import Generator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class _Handler(BaseHTTPRequestHandler):
    """Accepts every push message, and reports a checkout as paid on the first look-up."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self._respond(status="open", payment_status="unpaid", url="https://checkout.invalid/1")

    def do_GET(self) -> None:
        self._respond(status="complete", payment_status="paid", payment_intent="pi_1")

    def _respond(self, **session: str) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"id": "cs_1", **session}).encode())

    def log_message(self, format: str, *args: object) -> None:
        """Keeps requests out of the test output."""


@contextmanager
def providers() -> Generator[str]:
    """Starts the fake server for both services and yields its URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), _Handler) as server:
        thread = threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True)
        thread.start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
            thread.join()
