"""Runs PostgreSQL 17, and the database image's start script outside a container."""

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Generator
from pathlib import Path
from typing import Final
from urllib.parse import quote

from bitebyte.repository.postgres import quarantine as aside
from bitebyte.repository.postgres import upgrade as postgres_upgrade
from bitebyte.repository.postgres.launch import Launch, find_bin_dir
from bitebyte_e2e.orders.database import socket_dir_of
from bitebyte_e2e.waiting import DEADLINE_S, wait_until

REPOSITORY: Final = Path(__file__).resolve().parents[3]
IMAGE: Final = REPOSITORY / "images" / "postgres"
PASSED_ON: Final = REPOSITORY / "build" / "postgresql"
"""The cache of downloaded PostgreSQL binaries, with one folder per version."""
ROWS: Final = ("pg_dump", "--data-only", "--dbname=bitebyte")


def find_earlier(version: str) -> Path:
    """Returns the installation folder of this PostgreSQL version, and downloads it on first use."""
    folder = PASSED_ON / version
    if not os.access(folder / "bin" / "postgres", os.X_OK):
        assert shutil.which("micromamba"), (
            f"PostgreSQL {version} is missing: install micromamba, which fetches it, or put its"
            f" programs into {folder / 'bin'}"
        )
        options = ("--yes", "--quiet", "--override-channels", "--channel=conda-forge")
        subprocess.run(
            ["micromamba", "create", *options, f"--prefix={folder}", f"postgresql={version}"],
            check=True,
        )
    return folder


def copy_settings(folder: Path) -> Path:
    """Fills `folder` with the files that the image has in /etc/bitebyte/postgres."""
    shutil.copytree(IMAGE, folder, dirs_exist_ok=True)
    shutil.copy(postgres_upgrade.SCRIPT, folder)
    shutil.copy(aside.SCRIPT, folder)
    return folder


@contextlib.contextmanager
def socket_folder() -> Generator[Path]:
    """Yields a temporary folder whose path is short enough for a Unix socket."""
    made = Path(tempfile.mkdtemp(prefix="bb-"))
    try:
        yield made
    finally:
        shutil.rmtree(made)


def run(launch: Launch, program: str, *arguments: str, given: str | None = None) -> str:
    """Runs a PostgreSQL program, which must succeed, and returns its output."""
    done = subprocess.run(
        launch.command(program, *arguments),
        input=given,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, f"{program}: {done.stdout[-1000:]}{done.stderr[-2000:]}"
    return done.stdout


def rows_at(launch: Launch, socket_dir: Path) -> str:
    """Dumps all rows of the `bitebyte` database as text that is the same in every version."""
    said = run(launch, *ROWS, f"--host={socket_dir}", "--username=bitebyte")
    ours = (
        line for line in said.splitlines() if not line.startswith(("--", "\\restrict", "\\unr"))
    )
    return "\n".join(ours)


class DatabaseContainer:
    """Runs the image's start.sh with the current PostgreSQL in a PID namespace, so that its
    children exit with it. Only the folders and the allowed user differ from the image's
    settings."""

    def __init__(self, volume: Path, socket_dir: Path, **environment: str) -> None:
        """`environment` adds to the image's variables."""
        self._socket_dir = socket_dir
        self._log_path = volume.with_suffix(".log")
        settings = copy_settings(volume.with_name("settings"))
        (settings / "pg_hba.conf").write_text("local all all trust\n")
        conf = settings / "postgresql.conf"
        conf.write_text(conf.read_text().replace("/run/postgresql", str(socket_dir)))
        namespaces = ("--user", "--map-user=65534", "--map-group=65534", "--pid", "--fork")
        self._command = ["unshare", *namespaces, "--kill-child", "sh", str(settings / "start.sh")]
        path = f"{find_bin_dir()}:{os.environ['PATH']}"
        self._environment = {"PATH": path, "BITEBYTE_VOLUME": str(volume), **environment}
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def said(self) -> str:
        """The output since the last start."""
        return self._log_path.read_text(errors="replace")

    @property
    def has_ended(self) -> bool:
        """Whether the process has exited since the last start."""
        return self._process is not None and self._process.poll() is not None

    def begin(self) -> None:
        """Starts the script without waiting for the database."""
        with self._log_path.open("wb") as log:
            self._process = subprocess.Popen(
                self._command, env=self._environment, stdout=log, stderr=log
            )

    def start(self) -> None:
        """Starts the script and waits until the database accepts connections."""
        self.begin()
        wait_until(self._answers, what="the database answers")

    def _answers(self) -> bool:
        assert self._process is not None
        assert self._process.poll() is None, f"it ended:\n{self.said}"
        ready = [str(find_bin_dir() / "pg_isready"), "--quiet", f"--host={self._socket_dir}"]
        return subprocess.run(ready, check=False).returncode == 0

    def kill(self) -> None:
        """Kills all processes at once, as a machine failure would."""
        assert self._process is not None
        self._process.kill()
        self._process.wait(DEADLINE_S)

    def stop(self) -> None:
        """Stops the database gracefully, as the kubelet does."""
        pid_file = Path(self._environment["BITEBYTE_VOLUME"], "postgres", "postmaster.pid")
        assert pid_file.exists()
        assert self._process is not None
        children = Path(f"/proc/{self._process.pid}/task/{self._process.pid}/children")
        os.kill(int(children.read_text().split()[0]), signal.SIGINT)
        self._process.wait(DEADLINE_S)


class MemberDatabase:
    """One member's external database, which runs PostgreSQL 17 until `upgrade` is called."""

    def __init__(self, data_dir: Path, launch: Launch) -> None:
        """`data_dir` is the node's data directory. The node's embedded server is never started."""
        self._old = Launch(find_earlier("17") / "bin", launch.prefix, launch.owner)
        self._volume = data_dir / "volume"
        self._sockets = socket_dir_of(data_dir)
        self.dsn_file = data_dir / "dsn"
        self.dsn_file.write_text(
            f"postgresql://bitebyte@/postgres?host={quote(str(self._sockets))}"
        )
        self._new: DatabaseContainer | None = None

    def start(self) -> None:
        """Creates and starts an empty PostgreSQL 17 database."""
        self._volume.mkdir()
        self._sockets.mkdir(mode=0o700)
        options = ("--username=bitebyte", "--auth=trust", "--data-checksums", "--encoding=UTF8")
        self._run("initdb", *options, "--locale=C")
        server = f"-c listen_addresses='' -c unix_socket_directories='{self._sockets}'"
        log = f"--log={self._volume.with_suffix('.log')}"
        self._run("pg_ctl", "start", "--wait", log, "-o", server)

    def upgrade(self) -> None:
        """Restarts the database as a pod with a newer image would. No client may be connected."""
        self._run("pg_ctl", "stop", "--mode=fast")
        versions = str(find_earlier("17").parent)
        self._new = DatabaseContainer(
            self._volume, self._sockets, BITEBYTE_POSTGRES_VERSIONS=versions
        )
        self._new.start()
        assert "from PostgreSQL 17 to 18" in self._new.said

    def end(self) -> None:
        """Stops the running server, whether it is the old or the new version."""
        if self._new is not None:
            self._new.kill()
        else:
            self._run("pg_ctl", "stop", "--mode=immediate")
        shutil.rmtree(self._sockets, ignore_errors=True)

    def _run(self, program: str, *arguments: str) -> None:
        run(self._old, program, f"--pgdata={self._volume / 'postgres'}", *arguments)
