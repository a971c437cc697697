"""A stub demo node that listens on the given port. A further argument is the reason why it is
not ready."""

import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import msgspec

# PYTHONSAFEPATH leaves the script's own folder out of sys.path.
sys.path.insert(0, str(Path(__file__).parent))

from cluster_double import cluster_body


class Handler(BaseHTTPRequestHandler):
    """Reports the same cluster status on every stub node."""

    def do_GET(self) -> None:
        status, body = 200, cluster_body(leader="1") | {"node": {"role": "follower"}}
        if self.path == "/readyz":
            status, body = 503 if sys.argv[2:] else 200, {"reasons": sys.argv[2:]}
        self._answer(status, body)

    def do_POST(self) -> None:
        self._answer(401, {"code": "invalid_credentials"})

    def _answer(self, status: int, body: object) -> None:
        content = msgspec.json.encode(body)
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
