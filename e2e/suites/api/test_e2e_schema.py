"""Schemathesis checks that the API's responses match its OpenAPI document for any input."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from bitebyte.api.openapi import openapi_document
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster

pytestmark = pytest.mark.part("search", order=7)


SCHEMATHESIS = Path(sys.executable).parent / "schemathesis"
LEFT_OUT = "/events$|/live$|/sessions?$|/me/deletion$|/me/password$"
"""Excludes streams, which never end, and routes that would sign the caller out."""
CASES_MAX = 12
"""The number of cases per route and kind of data, in addition to one per field constraint."""
DURATION_S_MAX = 60
CONFIG = """
headers = { Authorization = "Bearer ${TOKEN}" }
parameters = { "path.bar" = "asked" }

[checks]
positive_data_acceptance.enabled = false  # a cursor, say, is text, but not any text
negative_data_rejection.expected-statuses = ["4xx"]
missing_required_header.expected-statuses = ["4xx"]
"""


@pytest.mark.timeout(DURATION_S_MAX + 60)
def test_every_generated_request_gets_a_documented_response(
    cluster: Cluster, tmp_path: Path
) -> None:
    document = openapi_document()
    for operations in document["paths"].values():
        for operation in operations.values():
            # With this header, the node would block until it reached an index that does not exist.
            operation["parameters"] = [
                one
                for one in operation.get("parameters", ())
                if one["name"] != "BiteByte-Min-Index"
            ]
    (tmp_path / "openapi.json").write_text(json.dumps(document))
    (tmp_path / "schemathesis.toml").write_text(CONFIG)
    url = next(iter(cluster.urls.values()))
    done = subprocess.run(
        [
            *(SCHEMATHESIS, "--no-color", "--config-file", tmp_path / "schemathesis.toml"),
            *("run", tmp_path / "openapi.json", "--origin", url, "--exclude-path-regex", LEFT_OUT),
            *("--phases", "examples,coverage,fuzzing", "--max-examples", str(CASES_MAX)),
            *("--max-time", str(DURATION_S_MAX), "--continue-on-failure", "--no-shrink"),
        ],
        env={**os.environ, "TOKEN": _merchant_token(url)},
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    print(done.stdout[done.stdout.rfind("= SUMMARY =") :])
    assert done.returncode == 0, done.stdout[-20_000:]


def _merchant_token(url: str) -> str:
    password = "stirred-not-shaken-71"
    with Client(url) as merchant:
        merchant.register(
            email="asked@example.org", password=password, display_name="Ada", role="merchant"
        )
        session = merchant.sign_in(email="asked@example.org", password=password)
        merchant.create_bar(name="Asked", slug="asked", currency="EUR", timezone="Europe/Paris")
        return str(session["token"])
