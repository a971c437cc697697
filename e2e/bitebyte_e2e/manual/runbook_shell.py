"""Runs the commands of runbooks and messages in a shell, exactly as they are written."""

import re
import subprocess
from pathlib import Path
from typing import Final

from bitebyte_e2e.environment import child_environment
from bitebyte_e2e.manual.walkthrough import REPOSITORY, blocks, commands, without_comment
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.database import socket_dir_of
from bitebyte_e2e.waiting import DEADLINE_S

RUNBOOKS: Final = REPOSITORY / "docs" / "runbooks"
_STANDALONE_FORMS: Final = {
    r"kubectl bar (explain|status|members) .*": "bitebyte member list",
    r"kubectl bar transfer .*": 'bitebyte member transfer "$MEMBER"',
    r"kubectl exec .*/metrics[^|]*'": 'curl --fail --silent --show-error "$METRICS_URL/metrics"',
    r"kubectl exec .*/readyz.*": 'curl --silent --show-error "$MEMBER_URL/readyz"',
    r'kubectl wait .*"pod/.*': 'curl --fail --silent --show-error "$MEMBER_URL/readyz"',
}
"""Maps Kubernetes commands to their standalone forms, as `docs/runbooks/README.md` does."""


def backup_options(folder: Path) -> tuple[str, ...]:
    """Creates a backup folder with a password file, and returns the node options that use them.
    Automatic backups start after the first manual one."""
    backups = folder / "backups"
    backups.mkdir(parents=True, exist_ok=True)
    (backups / "password").write_text("four horses in a barn\n")
    return (
        *("--backup-store", str(backups / "bar")),
        *("--backup-password-file", str(backups / "password")),
    )


class RunbookShell:
    """A shell with the variables from `docs/runbooks/README.md` set for one member."""

    def __init__(self, cluster: Cluster, member: str) -> None:
        spec = cluster.nodes[member].spec
        admin_urls = " ".join(cluster.admin_urls.values())
        backup_options(spec.data_dir.parent)
        examples = {
            "/media/backups": str(spec.data_dir.parent / "backups"),
            "https://10.0.0.1:9080 https://10.0.0.2:9080 https://10.0.0.3:9080": admin_urls,
            "https://10.0.0.2:9080": spec.admin_url,
            "http://10.0.0.2:8080": spec.url,
            "http://10.0.0.2:9180": spec.metrics_url.removesuffix("/metrics"),
            "$PWD/data/node-2": str(spec.data_dir),
            "$MEMBER_DATA/postgres-socket": str(socket_dir_of(spec.data_dir)),
            "node-2": member,
        }
        exports = "\n".join(
            line
            for block in blocks(RUNBOOKS / "README.md")
            for _, line in block.lines
            if line.startswith("export ")
        )
        for example, own in examples.items():
            assert example in exports, f"{RUNBOOKS}/README.md does not say {example} any more"
            exports = exports.replace(example, own)
        self._exports = exports

    def type(self, line: str, *, exit_code: int = 0) -> str:
        """Runs the command, checks its exit code, and returns its combined output."""
        return run_line(f"{self._exports}\n{line}", exit_code=exit_code)


def run_line(line: str, *, exit_code: int = 0, folder: Path = REPOSITORY, **variables: str) -> str:
    """Runs a command in bash with these extra variables, checks its exit code, and returns its
    combined output."""
    done = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", line],
        check=False,
        cwd=folder,
        env=child_environment() | {"COLUMNS": "200", **variables},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=DEADLINE_S,
    )
    assert done.returncode == exit_code, f"{line}: exit {done.returncode}\n{done.stdout}"
    return done.stdout


def command_from_page(page: Path, command: str) -> str:
    """Returns `command` after checking that the page recommends it, in a block or as inline
    code."""
    lines = {without_comment(one.text) for one in commands(page)}
    is_said = command in lines or f"`{command}`" in " ".join(page.read_text().split())
    assert is_said, f"{page} does not say: {command}"
    return command


def standalone_commands(runbook: Path) -> list[str]:
    """Returns a runbook's commands for standalone nodes, translated as the README describes.
    Commands without a translation are omitted."""
    translated = (_translate(command.text) for command in commands(runbook))
    return [text for text in translated if not text.startswith(("kubectl ", "helm "))]


def _translate(command: str) -> str:
    for pattern, form in _STANDALONE_FORMS.items():
        if found := re.match(pattern, command):
            return command_from_page(RUNBOOKS / "README.md", form) + command[found.end() :]
    # The runbook that dumps a database has other steps for standalone nodes.
    if command.startswith("kubectl exec ") and "pg_dump" not in command:
        return command.partition(" -- ")[2].replace("/var/lib/bitebyte", '"$MEMBER_DATA"')
    return command


def command_from_message(message: str, beginning: str) -> str:
    """Returns the backtick-quoted command in `message` that starts with `beginning`."""
    text = " ".join(message.split())
    found = re.search(rf"`({re.escape(beginning)}[^`]*)`", text)
    assert found is not None, f"no `{beginning} ...` in: {message}"
    return found[1]
