"""The file from which the nodes read `spec.policies` and `spec.mail`. It contains no secrets."""

import msgspec

from bitebyte_operator.model.cluster import BarClusterSpec
from bitebyte_operator.resources.naming import Manifest


def mail_credentials_dir(secret_name: str) -> str:
    """Returns where the Secret is mounted. The file reaches a pod before a new Secret does, so the
    path names the Secret. Otherwise one server's password could be sent to another."""
    return f"/etc/bitebyte/mail/{secret_name}"


def build_managed_settings(spec: BarClusterSpec) -> str:
    settings: Manifest = {
        "registration": spec.policies.registration,
        "bar_opening": spec.policies.bar_opening,
    }
    if (mail := spec.mail) is not None:
        settings["mail"] = {
            "host": mail.host,
            "port": mail.port,
            "security": mail.security,
            "sender": mail.sender,
            "site_url": mail.site_url or spec.ingress_url,
        }
        if mail.secret_name is not None:
            settings["mail_credentials_dir"] = mail_credentials_dir(mail.secret_name)
    return msgspec.json.encode(settings).decode()
