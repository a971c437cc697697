"""Tests the manifests for IPv6, OpenShift and other optional settings. The golden files cover
the defaults."""

from pathlib import Path

from test_operator_resources import SPEC, objects_of, values

from bitebyte_operator.resources.naming import Manifest
from bitebyte_operator.resources.owned import OperatorEnvironment

ROOT = Path(__file__).resolve().parents[2]


def options(objects: dict[str, Manifest]) -> dict[str, str]:
    (environment,) = values(objects["StatefulSet bar"], "env")
    return {one["name"]: one.get("value", "") for one in environment}


def test_members_listen_on_ipv6_on_every_port() -> None:
    reported = options(
        objects_of(SPEC, 3, OperatorEnvironment(operator_namespace="bar", is_ipv6=True))
    )
    assert {reported[name].rpartition(":")[0] for name in reported if name.endswith("_LISTEN")} == {
        "[::]"
    }


def test_trusted_proxies_is_passed_to_the_members() -> None:
    assert options(objects_of(SPEC | {"trustedProxies": 0}))["BITEBYTE_HTTP_PROXIES"] == "0"


def test_rate_limit_percent_of_zero_is_passed_to_the_members() -> None:
    assert options(objects_of(SPEC | {"rateLimitPercent": 0}))["BITEBYTE_RATE_LIMIT_PERCENT"] == "0"


def test_encryption_key_secret_is_mounted_as_an_optional_directory() -> None:
    objects = objects_of(SPEC | {"sealingSecretName": "keys"})
    pod = objects["StatefulSet bar"]["spec"]["template"]["spec"]
    (volume,) = (one for one in pod["volumes"] if one.get("secret", {}).get("secretName") == "keys")
    (mount,) = (
        one for one in pod["containers"][0]["volumeMounts"] if one["name"] == volume["name"]
    )
    assert options(objects)["BITEBYTE_SEALING_KEYS_FILE"] == f"{mount['mountPath']}/sealing-keys"
    assert volume["secret"]["optional"]
    assert "subPath" not in mount, "the kubelet never updates a subPath mount"
    assert "keys" not in [one["metadata"]["name"] for one in objects.values()]


def test_openshift_pods_have_no_fixed_ids_and_can_reach_dns() -> None:
    objects = objects_of(SPEC | {"openShift": True})
    assert not [key for key in ("runAsUser", "runAsGroup", "fsGroup") if values(objects, key)]
    assert values(objects, "runAsNonRoot") == [True] * 3
    assert 5353 in values(objects["NetworkPolicy bar"]["spec"]["egress"], "port")


def test_openshift_database_is_protected_only_by_socket_permissions() -> None:
    objects = objects_of(SPEC | {"openShift": True})
    ((postgres,),) = values(objects, "initContainers")
    (mount,) = (one for one in postgres["volumeMounts"] if one["name"] == "config")
    assert objects["ConfigMap bar-config"]["data"][mount["subPath"]] == "local all all trust\n"
    path, image = Path(mount["mountPath"]), ROOT / "images" / "postgres"
    assert f'"{path.parent}/start.sh"' in (ROOT / "Dockerfile").read_text()
    assert f'hba_file="$settings/{path.name}"' in (image / "start.sh").read_text()
    assert "unix_socket_permissions = '0700'" in (image / "postgresql.conf").read_text()


def test_administrator_secret_is_mounted_as_optional() -> None:
    objects = objects_of(SPEC | {"administratorSecretName": "ada"})
    pod = objects["StatefulSet bar"]["spec"]["template"]["spec"]
    (volume,) = (one for one in pod["volumes"] if one.get("secret", {}).get("secretName") == "ada")
    mounts = {one["name"]: one["mountPath"] for one in pod["containers"][0]["volumeMounts"]}
    assert options(objects)["BITEBYTE_SETUP_DIR"] == mounts[volume["name"]]
    assert volume["secret"]["optional"]


def test_egress_ports_replace_the_default_mail_ports() -> None:
    policy = objects_of(SPEC | {"networkPolicy": {"egressPorts": [25]}})["NetworkPolicy bar"]
    assert {25, 465, 587} & set(values(policy["spec"]["egress"], "port")) == {25}
