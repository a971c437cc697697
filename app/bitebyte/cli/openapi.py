"""`bitebyte openapi`: prints the OpenAPI document."""

import json

import typer

lazy from bitebyte.api.openapi import openapi_document


def openapi() -> None:
    """Print the OpenAPI document of the HTTP API as JSON.

    The output is deterministic, so you can diff it to find API changes. Exit code: 0.
    """
    typer.echo(json.dumps(openapi_document(), indent=2, sort_keys=True, ensure_ascii=False))
