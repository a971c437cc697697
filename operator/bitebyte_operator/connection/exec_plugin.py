"""Runs kubeconfig credential plugins, such as those for EKS, GKE and AKS.

https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins

Error messages never include a plugin's output or arguments, which may contain secrets.
"""

import asyncio
import contextlib
import datetime
import os
import signal
from collections.abc import Mapping
from subprocess import DEVNULL, PIPE
from typing import Annotated, Any, Final

import msgspec

from bitebyte_operator.connection.info import NoConnection
from bitebyte_operator.connection.kubeconfig import Cluster, Plugin

PLUGIN_S_MAX: Final = 30.0
"""The plugin timeout. Cloud plugins take seconds; a slower one is waiting for user input."""
END_S_MAX: Final = 1.0
"""How long to wait for a killed plugin. A daemon that it started may keep its output open."""
OUTPUT_BYTES_MAX: Final = 2**20
"""The output limit, which equals the API server's limit for request headers."""
CONFIG_EXTENSION: Final = "client.authentication.k8s.io/exec"


class Credential(msgspec.Struct, frozen=True, kw_only=True, rename="camel"):
    """A token, or a certificate and key in PEM format."""

    token: str | None = None
    client_certificate_data: str | None = None
    client_key_data: str | None = None
    expiration_timestamp: Annotated[datetime.datetime, msgspec.Meta(tz=True)] | None = None


class _ExecCredential(msgspec.Struct, frozen=True, rename="camel"):
    api_version: str
    status: Credential


def name_of(plugin: Plugin) -> str:
    """Describes the plugin for error messages."""
    return f"the kubeconfig's plugin {plugin.command}"


async def run_plugin(
    plugin: Plugin, cluster: Cluster, environment: Mapping[str, str]
) -> Credential:
    """Runs the plugin, with a timeout, and returns its credential. Raises NoConnection."""
    description = name_of(plugin)
    if plugin.interactive_mode == "Always":
        raise NoConnection(
            f"{description} needs a terminal (interactiveMode), and the operator has none"
        )
    own = {one.name: one.value for one in plugin.env or ()}
    own["KUBERNETES_EXEC_INFO"] = _exec_info(plugin, cluster)
    try:
        output = await _output_of(plugin, {**environment, **own})
    except TimeoutError:
        raise NoConnection(f"{description} timed out after {PLUGIN_S_MAX:g} s") from None
    except OSError as error:
        message = f"{description} cannot be started: {error.strerror}. {plugin.install_hint}"
        raise NoConnection(" ".join(message.split())) from None
    try:
        response = msgspec.json.decode(output, type=_ExecCredential)
    except msgspec.DecodeError:
        raise NoConnection(f"{description} printed no ExecCredential") from None
    if response.api_version != plugin.api_version:
        raise NoConnection(f"{description} returned an API version other than {plugin.api_version}")
    found = response.status
    if not (found.token or (found.client_certificate_data and found.client_key_data)):
        raise NoConnection(f"{description} returned neither a token nor a certificate and key")
    return found


def _exec_info(plugin: Plugin, cluster: Cluster) -> str:
    spec: dict[str, Any] = {"interactive": False}
    if plugin.provide_cluster_info:
        spec["cluster"] = msgspec.to_builtins(msgspec.structs.replace(cluster, extensions=None))
        for one in cluster.extensions or ():
            if one.get("name") == CONFIG_EXTENSION:
                spec["cluster"]["config"] = one.get("extension")
    exec_info = {"apiVersion": plugin.api_version, "kind": "ExecCredential", "spec": spec}
    return msgspec.json.encode(exec_info).decode()


async def _output_of(plugin: Plugin, environment: dict[str, str]) -> bytes:
    process = await asyncio.create_subprocess_exec(
        plugin.command,
        *plugin.args or (),
        env=environment,
        stdin=DEVNULL,
        stdout=PIPE,
        stderr=DEVNULL,
        start_new_session=True,  # Lets us kill the plugin's child processes too.
    )
    assert process.stdout is not None, "stdout was opened as a pipe"
    output, code = b"", None
    try:
        async with asyncio.timeout(PLUGIN_S_MAX):
            while more := await process.stdout.read(OUTPUT_BYTES_MAX):
                output += more
                if len(output) > OUTPUT_BYTES_MAX:
                    raise NoConnection(f"{name_of(plugin)} exceeded the output size limit")
            code = await process.wait()
    finally:
        if code is None:
            with contextlib.suppress(ProcessLookupError, TimeoutError):
                os.killpg(process.pid, signal.SIGKILL)
                await asyncio.wait_for(process.communicate(), END_S_MAX)
    if code != 0:
        raise NoConnection(
            f"{name_of(plugin)} exited with code {code}. Its output may contain secrets and is "
            "not logged; run it manually to see the error."
        )
    return output
