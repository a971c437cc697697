"""Loads the API server's address and credentials from the environment."""

import dataclasses
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Final

from kubernetes.aio.client import Configuration
from kubernetes.aio.config.config_exception import ConfigException
from kubernetes.aio.config.incluster_config import InClusterConfigLoader

from bitebyte_operator.connection import exec_plugin
from bitebyte_operator.connection.info import Connection, NoConnection
from bitebyte_operator.connection.kubeconfig import Context, read_context

SERVICE_ACCOUNT: Final = Path("/var/run/secrets/kubernetes.io/serviceaccount")


class ConnectionLoader:
    """Loads a connection from `KUBECONFIG` or, if that is unset, from the pod's ServiceAccount."""

    def __init__(self, environment: Mapping[str, str], account: Path = SERVICE_ACCOUNT) -> None:
        self._environment = environment
        self._account = account
        self._context_name = ""
        """Pinned on first load, so that switching kubectl's context cannot redirect the
        operator."""

    async def find(self) -> Connection:
        """Rereads the files and runs the credential plugin, if any. Raises NoConnection."""
        kubeconfig = self._environment.get("KUBECONFIG")
        found = await self._from_files(kubeconfig) if kubeconfig else self._from_pod()
        if not (found.token or "").isprintable():
            raise NoConnection(f"the token from {found.source} must be a single line of text")
        try:
            found.as_ssl_context()
        except (OSError, ValueError) as error:
            raise NoConnection(
                "cannot load the Kubernetes CA certificate or the client certificate from "
                f"{found.source}: {error}"
            ) from None
        return found

    async def _from_files(self, kubeconfig: str) -> Connection:
        context = read_context(kubeconfig, self._context_name)
        self._context_name = context.name
        found = _static_connection(context)
        if context.user.exec is None:
            return found
        given = await exec_plugin.run_plugin(context.user.exec, context.cluster, self._environment)
        return dataclasses.replace(
            found,
            token=given.token,
            certificate_data=given.client_certificate_data or found.certificate_data,
            private_key_data=given.client_key_data or found.private_key_data,
            expiration=given.expiration_timestamp,
            source=exec_plugin.name_of(context.user.exec),
            is_of_plugin=True,
        )

    def _from_pod(self) -> Connection:
        environment: Any = self._environment  # The loader is untyped, and takes any mapping.
        token_path, ca_path = str(self._account / "token"), str(self._account / "ca.crt")
        loaded = Configuration()
        try:
            InClusterConfigLoader(token_path, ca_path, environ=environment).load_and_set(loaded)
        except (ConfigException, OSError) as error:
            raise NoConnection(
                f"cannot configure access to the API server: {str(error).rstrip('.')}. In a pod, "
                "the ServiceAccount token is used; elsewhere, set KUBECONFIG."
            ) from error
        return Connection(
            server=loaded.host,
            ca_path=ca_path,
            token=loaded.api_key["BearerToken"].partition(" ")[2].strip(),
            source="the pod's ServiceAccount",
        )


def _static_connection(context: Context) -> Connection:
    cluster, user = context.cluster, context.user
    provided = (user.auth_provider.config if user.auth_provider else None) or {}
    return Connection(
        server=cluster.server.rstrip("/"),
        server_name=cluster.tls_server_name or None,
        ca_data=cluster.certificate_authority_data or None,
        insecure=cluster.insecure_skip_tls_verify,
        proxy_url=cluster.proxy_url or None,
        certificate_data=user.client_certificate_data,
        private_key_data=user.client_key_data,
        username=user.username,
        password=user.password,
        token=user.token or provided.get("access-token") or provided.get("id-token"),
        source=f"the kubeconfig's context {context.name}",
    )
