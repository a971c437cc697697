"""Real backup destinations: an exFAT drive, and an S3 server on loopback."""

import contextlib
import json
import shutil
import subprocess
import sys
from collections.abc import Generator
from pathlib import Path

import httpx

from bitebyte_e2e.api.http_client import new_http_client
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import wait_until

BUCKET = "backups"
_ACCESS_KEY, _SECRET_KEY = "test-access-key", "test-secret-key"


@contextlib.contextmanager
def exfat_stick(folder: Path) -> Generator[Path]:
    """Mounts the image in `folder`, which is formatted the first time. Needs root and FUSE."""
    image, mounted = folder / "stick.img", folder / "stick"
    if not image.exists():
        mounted.mkdir()
        with image.open("wb") as file:
            file.truncate(32 * 2**20)
        _run("mkfs.exfat", image)
    device = _run("losetup", "--find", "--show", image)
    try:
        _run("mount.exfat-fuse", device, mounted)
        try:
            yield mounted
        finally:
            _run("umount", mounted)
    finally:
        _run("losetup", "--detach", device)


@contextlib.contextmanager
def seaweed_s3(folder: Path) -> Generator[dict[str, str]]:
    """Runs SeaweedFS with the bucket BUCKET; yields the variables for a client."""
    program = Path(sys.executable).with_name("weed")
    assert program.exists(), "SeaweedFS is missing: run `make test-tools`"
    credentials = [{"accessKey": _ACCESS_KEY, "secretKey": _SECRET_KEY}]
    identity = {"name": "bar", "credentials": credentials, "actions": ["Admin", "Read", "Write"]}
    (folder / "s3.json").write_text(json.dumps({"identities": [identity]}))
    parts = ("master", "volume", "filer", "s3")
    flags = [f"{part}.port{kind}" for part in parts for kind in ("", ".grpc")]
    ports = dict(zip(flags, free_ports(len(flags)), strict=True))
    command = [
        *(str(program), "server", "-dir=.", "-ip=127.0.0.1", "-ip.bind=127.0.0.1"),
        *("-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=16"),
        *("-volume.max=32", "-volume.minFreeSpace=0", "-filer.localSocket=filer.sock"),
        *("-s3", "-s3.config=s3.json", "-s3.port.iceberg=0", "-s3.localSocket=s3.sock"),
        *(f"-{flag}={port}" for flag, port in ports.items()),
    ]
    url = f"http://127.0.0.1:{ports['s3.port']}"
    with (
        (folder / "weed.log").open("wb") as log,
        subprocess.Popen(command, cwd=folder, stdout=log, stderr=log, env={}) as server,
    ):

        def is_ready() -> bool:
            assert server.poll() is None, (folder / "weed.log").read_text()
            with contextlib.suppress(httpx.TransportError), new_http_client() as http:
                bucket = f"http://127.0.0.1:{ports['filer.port']}/buckets/{BUCKET}/"
                return http.get(f"{url}/healthz").is_success and http.post(bucket).is_success
            return False

        try:
            wait_until(is_ready, what="SeaweedFS to serve")
            yield s3_variables(url, _ACCESS_KEY, _SECRET_KEY)
        finally:
            server.kill()
    # It also listens on sockets with fixed names, which only an orderly shutdown removes.
    for port in ports.values():
        for left in Path("/tmp").glob(f"seaweedfs-*-{port}.sock"):
            left.unlink()


def s3_variables(url: str, access_key: str, secret_key: str) -> dict[str, str]:
    """Returns AWS variables with an endpoint and keys, so that a client contacts neither AWS nor
    a metadata service."""
    return {
        "AWS_ENDPOINT_URL": url,
        "AWS_METADATA_ENDPOINT": url,
        "AWS_ACCESS_KEY_ID": access_key,
        "AWS_SECRET_ACCESS_KEY": secret_key,
        "AWS_REGION": "us-east-1",
    }


def _run(program: str, *arguments: str | Path) -> str:
    assert shutil.which(program), f"{program} is missing: run `make test-tools`"
    done = subprocess.run([program, *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{program}: {done.stdout}{done.stderr}"
    return done.stdout.strip()
