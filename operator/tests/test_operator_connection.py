import asyncio
import datetime
import json
import os
import traceback
from pathlib import Path
from typing import Any

import pytest
import yaml

from bitebyte_e2e.apiserver.api_server import CertificateAuthority
from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.connection import exec_plugin
from bitebyte_operator.connection.info import Connection, NoConnection
from bitebyte_operator.connection.loader import ConnectionLoader
from bitebyte_operator.connection.login import FILES_S_MAX, RENEW_BEFORE_S, Login

VERSION = "client.authentication.k8s.io/v1"
SECRET = "not-for-the-log"


def kubeconfig(file: Path, user: dict[str, Any], **cluster: Any) -> Path:
    """Writes a kubeconfig whose context, cluster and user are named after the file."""
    name = file.name
    content = {
        "current-context": name,
        "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
        "clusters": [{"name": name, "cluster": {"server": f"https://{name}.test", **cluster}}],
        "users": [{"name": name, "user": user}],
    }
    file.write_text(yaml.safe_dump(content))
    return file


def loader_for(*files: Path) -> ConnectionLoader:
    return ConnectionLoader({"KUBECONFIG": ":".join(map(str, files)), "PATH": os.environ["PATH"]})


def with_plugin(folder: Path, script: str, **options: Any) -> ConnectionLoader:
    (folder / "cloud-login").write_text(f"#!/bin/sh\n{script}\n")
    (folder / "cloud-login").chmod(0o755)
    user = {"exec": {"command": "./cloud-login", "apiVersion": VERSION, "env": None, **options}}
    extensions = [{"name": exec_plugin.CONFIG_EXTENSION, "extension": {"audience": "bar"}}]
    return loader_for(kubeconfig(folder / "cloud", user, extensions=extensions))


def prints(version: str = VERSION, **status: str) -> str:
    answer = {"apiVersion": version, "kind": "ExecCredential", "status": status}
    return f"printf %s '{json.dumps(answer)}'"


def failure_of(failing: ConnectionLoader) -> str:
    with pytest.raises(NoConnection) as raised:
        asyncio.run(failing.find())
    assert SECRET not in "".join(traceback.format_exception(raised.value))
    return str(raised.value)


def test_exec_plugin_gets_its_configuration_and_returns_the_credential(tmp_path: Path) -> None:
    script = f'echo "$1 $PROFILE $KUBERNETES_EXEC_INFO" > {tmp_path}/told\n'
    script += prints(token=SECRET, expirationTimestamp="1970-01-01T01:00:00Z")
    env = [{"name": "PROFILE", "value": "night"}]
    cloud = with_plugin(tmp_path, script, args=["get-token"], env=env, provideClusterInfo=True)
    found = asyncio.run(cloud.find())
    assert found.token == SECRET
    assert SECRET not in repr(found)
    assert found.expiration == datetime.datetime.fromtimestamp(3600, datetime.UTC)
    argument, variable, question = (tmp_path / "told").read_text().split()
    assert (argument, variable) == ("get-token", "night")
    cluster = {"server": "https://cloud.test", "config": {"audience": "bar"}}
    assert json.loads(question)["spec"] == {"interactive": False, "cluster": cluster}


FAILURES = {
    "exited with code 3": (f"echo {SECRET}; echo {SECRET} >&2; exit 3", {}),
    "printed no ExecCredential": (f"echo {SECRET}", {}),
    "exceeded the output size limit": (f"yes {SECRET}", {}),
    "API version other than": (prints(SECRET, token=SECRET), {}),
    "neither a token nor": (prints(clientKeyData=SECRET), {}),
    "or the client certificate from": (
        prints(clientCertificateData=SECRET, clientKeyData=SECRET),
        {},
    ),
    "must be a single line": (prints(token=f"{SECRET}\n"), {}),
    "needs a terminal": ("", {"interactiveMode": "Always"}),
    "directory. Install it": ("", {"command": "cloud-login", "installHint": "Install\nit"}),
}


@pytest.mark.parametrize("expected", FAILURES)
def test_plugin_failure_names_the_plugin_without_leaking_its_output(
    tmp_path: Path, expected: str
) -> None:
    script, options = FAILURES[expected]
    failure = failure_of(with_plugin(tmp_path, script, args=[SECRET], **options))
    assert "cloud-login" in failure
    assert expected in failure


def test_hanging_plugin_times_out(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(exec_plugin, "PLUGIN_S_MAX", 0.1)
    assert "cloud-login timed out" in failure_of(with_plugin(tmp_path, "tail -f /dev/null"))


@pytest.mark.parametrize(
    "text", [f"token: {SECRET}: x", f"users: {SECRET}", "current-context: x", ""]
)
def test_invalid_kubeconfig_error_names_the_file_without_leaking_its_content(
    tmp_path: Path, text: str
) -> None:
    (tmp_path / "broken").write_text(text)
    assert f"{tmp_path}/broken cannot be used" in failure_of(loader_for(tmp_path / "broken"))


def test_first_context_stays_selected_while_its_token_is_reloaded(tmp_path: Path) -> None:
    first = kubeconfig(tmp_path / "first", {"tokenFile": "token"})
    several = loader_for(tmp_path / "later", first, kubeconfig(tmp_path / "second", {}))
    for token in ("old", "new"):
        (tmp_path / "token").write_text(f"{token}\n")
        found = asyncio.run(several.find())
        assert (found.server, found.token) == ("https://first.test", token)
        kubeconfig(tmp_path / "later", {})


def test_a_pod_uses_its_service_account(tmp_path: Path) -> None:
    CertificateAuthority(tmp_path)
    (tmp_path / "token").write_text("mine\n")
    environment = {"KUBERNETES_SERVICE_HOST": "2001:db8::1", "KUBERNETES_SERVICE_PORT": "443"}
    found = asyncio.run(ConnectionLoader(environment, tmp_path).find())
    assert (found.server, found.token) == ("https://[2001:db8::1]:443", "mine")
    assert "elsewhere, set KUBECONFIG" in failure_of(ConnectionLoader({}, tmp_path))
    (tmp_path / "token").write_text("")
    assert "Token file exists but empty" in failure_of(ConnectionLoader(environment, tmp_path))


class FakeTokenSource:
    """Issues the tokens 1, 2, 3 and so on, with a clock that the test controls."""

    def __init__(self, lasts_s: float | None, *, is_plugin: bool = True) -> None:
        self.now_s = 1000.0
        self.asked = 0
        self.is_down = False
        self.login = Login(self._find, now_s=lambda: self.now_s, pause_s=0)
        self._lasts_s = lasts_s
        self._is_plugin = is_plugin

    async def token(self) -> str | None:
        return (await self.login.current()).token

    async def until_asked(self, times: int) -> None:
        async with asyncio.timeout(DEADLINE_S):
            while self.asked < times:
                await asyncio.sleep(0)

    async def _find(self) -> Connection:
        self.asked += 1
        if self.is_down:
            raise NoConnection("down")
        end = None
        if self._lasts_s is not None:
            end = datetime.datetime.fromtimestamp(self.now_s + self._lasts_s, datetime.UTC)
        return Connection(
            server="", token=str(self.asked), expiration=end, is_of_plugin=self._is_plugin
        )


@pytest.mark.parametrize(("lasts_s", "due_s"), [(900, 900 - RENEW_BEFORE_S), (None, FILES_S_MAX)])
async def test_credential_is_renewed_early_without_blocking_callers(
    lasts_s: int | None, due_s: float
) -> None:
    cloud = FakeTokenSource(lasts_s, is_plugin=lasts_s is not None)
    assert await asyncio.gather(cloud.token(), cloud.token()) == ["1", "1"]
    cloud.now_s += due_s
    assert await cloud.token() == "1"
    await cloud.until_asked(2)
    assert await cloud.token() == "2"


async def test_failed_renewal_raises_only_after_the_credential_expires() -> None:
    cloud = FakeTokenSource(900)
    await cloud.token()
    cloud.is_down = True
    cloud.now_s += 899
    for times in (2, 3):
        assert await cloud.token() == "1"
        await cloud.until_asked(times)
    cloud.now_s += 1
    with pytest.raises(NoConnection, match="down"):
        await cloud.token()
    cloud.is_down = False
    assert await cloud.token() == "5"


@pytest.mark.parametrize("lasts_s", [None, -5])
async def test_credential_without_a_future_expiry_is_used_until_rejected(
    lasts_s: int | None,
) -> None:
    cloud = FakeTokenSource(lasts_s)
    first = await cloud.login.current()
    cloud.now_s += 86_400
    assert await cloud.token() == "1"
    for _ in range(2):  # two concurrent requests both get a 401
        cloud.login.note_refusal(first)
        assert await cloud.token() == "2"
