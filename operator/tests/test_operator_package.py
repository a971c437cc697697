"""The operator's package does not shadow the standard library's `operator` module, and works
with the reduced Kubernetes client in its image."""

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
from fake_api_server import kube_of, fake_api_server

async def call():
    async with fake_api_server() as server, kube_of(server) as kube:
        assert await kube.get("Secret", "bar", "one") is None
        assert await kube.apply({"kind": "Secret", "metadata": {"namespace": "bar", "name": "one"}})

asyncio.run(call())
print(kubernetes.__file__)
"""
CLIENT_BYTES_MAX = 3_000_000


def test_reduced_kubernetes_client_of_the_image_is_small_and_works(tmp_path: Path) -> None:
    kept = tmp_path / "kubernetes"
    shutil.copytree(kubernetes.__path__[0], kept, ignore=shutil.ignore_patterns("__pycache__"))
    lines = (TESTS.parents[1] / "Dockerfile").read_text().splitlines()
    (slimming,) = (line.strip(" &\\") for line in lines if "/kubernetes/" in line)
    subprocess.run(["sh", "-c", slimming.replace("/opt/venv/lib", ".")], cwd=tmp_path, check=True)
    assert sum(file.stat().st_size for file in kept.rglob("*.py")) < CLIENT_BYTES_MAX
    environment = {"PYTHONPATH": f"{tmp_path}:{TESTS}"}
    used = subprocess.check_output([sys.executable, "-B", "-c", CALLS], env=environment, text=True)
    assert used.startswith(str(kept))


def test_operator_folder_does_not_shadow_the_standard_library() -> None:
    assert operator.add(1, 2) == 3
    assert bitebyte_operator.__doc__
