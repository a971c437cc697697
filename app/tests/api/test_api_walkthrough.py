"""Runs the examples of the API reference and of the API docs page against a real node."""

import asyncio
import json
import re
import threading

import pytest

from bitebyte.api.openapi import DESCRIPTION
from bitebyte.demo.api_client import PublicApi
from bitebyte.demo.bar_loader import load_bar
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")

PAGE = REPOSITORY / "docs" / "reference" / "api.md"


async def run(script: str, base_url: str) -> str:
    """Returns the output of a script that was written for the demo's address."""
    shell = await asyncio.create_subprocess_exec(
        *("bash", "-euo", "pipefail", "-c", script.replace("http://127.0.0.1:8080", base_url)),
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )
    output, _ = await shell.communicate()
    assert shell.returncode == 0, output.decode()
    return output.decode()


async def test_the_walkthrough_ends_with_a_low_stock_alert(base_url: str) -> None:
    script = "\n".join(line.text for line in commands(PAGE) if line.section == "Walk-through")
    assert (await run(script, base_url)).splitlines() == [
        '"ada@example.org"',
        '"committed"',
        '"Gin"',
        '"receive"',
        '"completed"',
        "Gin: 90 ml left",
    ]


async def test_the_first_order_of_the_docs_page_is_placed_once_in_the_demo_bar(
    base_url: str,
) -> None:
    api = PublicApi([base_url], deadline_s=DEADLINE_S, stopping=threading.Event())
    await asyncio.to_thread(load_bar, api)
    (script,) = re.findall(r"```sh\n(.*?)```", DESCRIPTION, re.DOTALL)
    for _ in range(2):
        assert json.loads(await run(script, base_url)) == {"number": 1, "status": "placed"}
