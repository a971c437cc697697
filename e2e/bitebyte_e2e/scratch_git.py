"""Runs git in a test's own repository, independently of the user's configuration."""

import os
import subprocess
from pathlib import Path


def git(folder: Path, *arguments: str, date: str = "") -> str:
    """Runs git in `folder` and returns its output. `date` is the time of a commit that it makes."""
    identity = ("-c", "user.name=test", "-c", "user.email=test@bitebyte.invalid")
    environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
    if date:
        environment["GIT_COMMITTER_DATE"] = date
    command = ["git", *identity, *arguments]
    return subprocess.check_output(command, cwd=folder, env=environment, text=True).strip()


def commit_all(folder: Path, *, date: str = "") -> None:
    """Commits all files in `folder`, even if nothing has changed."""
    git(folder, "add", "--all")
    git(folder, "commit", "--quiet", "--allow-empty", "--message=test", date=date)
