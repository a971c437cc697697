"""The operator's package can be imported beside the standard library's module of the folder's
name, and with no more than its image has."""

import operator
import shutil
import subprocess
import sys
from pathlib import Path

import kubernetes
import pytest

import bitebyte_operator

pytestmark = pytest.mark.part("components", order=2)


TESTS = Path(__file__).resolve().parent
CALLS = """
import asyncio, kubernetes, bitebyte_operator.main
from small_api_server import kube_of, small_api_server

async def call():
    async with small_api_server() as server, kube_of(server) as kube:
        assert await kube.get("Secret", "bar", "one") is None
        assert await kube.apply({"kind": "Secret", "metadata": {"namespace": "bar", "name": "one"}})

asyncio.run(call())
print(kubernetes.__file__)
"""
CLIENT_BYTES_MAX = 3_000_000


def test_what_the_image_keeps_of_the_client_is_little_and_enough(tmp_path: Path) -> None:
    kept = tmp_path / "kubernetes"
    shutil.copytree(kubernetes.__path__[0], kept, ignore=shutil.ignore_patterns("__pycache__"))
    lines = (TESTS.parents[1] / "Dockerfile").read_text().splitlines()
    (slimming,) = (line.strip(" &\\") for line in lines if "/kubernetes/" in line)
    subprocess.run(["sh", "-c", slimming.replace("/opt/venv/lib", ".")], cwd=tmp_path, check=True)
    assert sum(file.stat().st_size for file in kept.rglob("*.py")) < CLIENT_BYTES_MAX
    environment = {"PYTHONPATH": f"{tmp_path}:{TESTS}"}
    used = subprocess.check_output([sys.executable, "-B", "-c", CALLS], env=environment, text=True)
    assert used.startswith(str(kept))


def test_the_folder_does_not_hide_the_standard_library() -> None:
    assert operator.add(1, 2) == 3
    assert bitebyte_operator.__doc__
