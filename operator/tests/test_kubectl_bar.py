"""Tests how `kubectl bar` interprets a status. `e2e/suites/apiserver` runs its commands."""

import ast
import json
import re
from pathlib import Path
from typing import Any

import pytest
from decide_builders import barcluster, decided
from msgspec.structs import replace

from bitebyte_kubectl import admin_requests
from bitebyte_kubectl.advice import ADVICE, HEALTHY_REASONS, INTRODUCTIONS, advice_for
from bitebyte_kubectl.backups import restored_manifest
from bitebyte_kubectl.cluster import ClusterState, parse_cluster_state, with_namespace_state
from bitebyte_kubectl.explain import explanation
from bitebyte_kubectl.kubectl import Failure, Kubectl
from bitebyte_kubectl.main import run
from bitebyte_kubectl.operator_liveness import OperatorLiveness
from bitebyte_kubectl.status_tables import format_status
from bitebyte_kubectl.submission import progress_of
from bitebyte_kubectl.support_bundle import redacted
from bitebyte_operator import decide
from bitebyte_operator.decide.conditions import OPERATION_REASONS, REASONS_NEEDING_INTERVENTION
from bitebyte_operator.decide.diagnosis import NOT_RUNNING_REASONS
from bitebyte_operator.model.admin_requests import FENCE, REPLACE, AdminRequests

ALIVE = OperatorLiveness("operators", is_alive=True, text="running")
OFFER = {"token": "12ab", "survivor": "owl-0", "message": "", "survivors": []}
NO_REASONS = {
    *("True", "False", "Unknown", "Leader", "Voter", "Learner", "Leaving"),
    *("ForeignDatabase", "Retain", "StatefulSet", "Unreachable"),
    *("DriftCorrected", "Ingress", "Namespace", "NetworkPolicy", "Secret", "Warning"),
    *OPERATION_REASONS,
    *NOT_RUNNING_REASONS,
}
"""Strings in `decide` that look like condition reasons but are not."""


def cluster_state_with(
    reason: str = "Settled", message: str = "", given: Any = None, **status: Any
) -> ClusterState:
    condition = {"status": "False", "reason": reason, "message": message, "observedGeneration": 1}
    condition |= {"lastTransitionTime": "2026-12-23T21:30:00Z"}
    member = {"role": "Voter", "ready": True, "healthy": True, "lag": 0, "version": "", "node": ""}
    metadata = {"name": "owl", "namespace": "bar", "uid": "1", "resourceVersion": "1"}
    manifest = {
        "metadata": metadata | {"generation": 1, "annotations": given},
        "spec": {"image": "a", "postgres": {"image": "b"}, "storage": {"size": "1Gi"}},
        "status": {
            "observedGeneration": 1,
            "conditions": [
                condition | {"type": one} for one in ("Available", "Ready", "Progressing")
            ],
            "members": [member | {"name": f"owl-{n}", "memberID": f"7{n}"} for n in range(3)],
            "leader": {"name": "owl-0", "memberID": "70", "term": 4},
            **status,
        },
    }
    return parse_cluster_state(Kubectl(("--context=far away",)), manifest)


def test_advice_names_only_the_operators_condition_reasons() -> None:
    words = {
        node.value
        for file in Path(decide.__file__).parent.rglob("*.py")
        if file.name != "events.py"
        for node in ast.walk(ast.parse(file.read_text()))
        if isinstance(node, ast.Constant)
        and re.fullmatch(r"([A-Z][a-z]+)+", repr(node.value)[1:-1])
    }
    assert words - NO_REASONS >= {*ADVICE, *HEALTHY_REASONS}, "see bitebyte_kubectl/advice.py"
    assert all(text.endswith(":") for text in INTRODUCTIONS.values())


def test_advice_asks_for_action_only_if_the_operator_is_not_handling_it() -> None:
    for reason in REASONS_NEEDING_INTERVENTION:
        advice = advice_for(reason, can_recover=True)
        assert advice.remedy or advice.command, reason
    for reason in OPERATION_REASONS.values():
        assert not advice_for(reason, can_recover=True).remedy, reason


def test_explain_shows_a_repeated_message_once_and_keeps_the_context_in_commands() -> None:
    lost = cluster_state_with("QuorumLost", "Two are away.", recoveryOffer=OFFER)
    text = explanation(lost, ALIVE, None)
    assert text.count("Two are away.") == 1
    assert text.count("kubectl bar recover owl --namespace bar '--context=far away'\n") == 1


def test_explain_does_not_recommend_a_recovery_that_would_be_refused() -> None:
    text = explanation(cluster_state_with("QuorumLost", "All are away."), ALIVE, None)
    assert "kubectl bar recover" not in text
    assert "kubectl describe pods" in text


def test_explain_shows_an_unknown_reason_with_its_message() -> None:
    text = explanation(cluster_state_with("Flooded", "Mop it."), ALIVE, None)
    assert "Flooded: Mop it." in text
    assert "Follow the message above" in text


def test_explain_warns_of_a_stale_status_when_the_pods_contradict_it() -> None:
    text = explanation(cluster_state_with(), ALIVE, ())
    assert text.startswith("The status may be out of date")
    assert "Pod owl-1 no longer exists." in text


def test_explain_promises_no_repair_when_no_operator_is_running() -> None:
    text = explanation(
        cluster_state_with("Repairing"),
        OperatorLiveness("operators", is_alive=False, text=""),
        None,
    )
    assert ADVICE["Repairing"].outlook not in text


@pytest.mark.parametrize("is_alive", [True, False, None])
def test_explain_and_status_say_what_a_deletion_destroys(is_alive: bool | None) -> None:
    cluster = barcluster(deleted=True, deletionPolicy="Delete", generation=8)
    shown = ClusterState(Kubectl((), "bars"), {}, cluster, decided().status)
    operator = OperatorLiveness("operators", is_alive=is_alive, text="")
    text = explanation(shown, operator, None)
    assert text.startswith("night-owl is being deleted, with all of its data.")
    assert "data-night-owl-0, data-night-owl-1, data-night-owl-2" in text
    assert """--patch '{"spec":{"deletionPolicy":"Retain"}}'""" in text
    assert "Bring the operator back first" not in text
    assert "being deleted, with all of its data" in format_status(shown, operator)


@pytest.mark.parametrize("policy", ["Retain", "Delete"])
def test_the_stopping_members_of_a_deleted_cluster_are_no_outage(policy: str) -> None:
    lost = cluster_state_with("QuorumLost", "All are away.", recoveryOffer=OFFER)
    shown = replace(lost, cluster=barcluster(deleted=True, deletionPolicy=policy))
    for text in (explanation(shown, ALIVE, ()), format_status(shown, ALIVE)):
        assert text.startswith("night-owl is being deleted")
        assert "QuorumLost" not in text
        assert "recover" not in text


def test_a_namespaces_deletion_is_seen_before_it_reaches_the_barcluster(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    terminating = {"metadata": {"deletionTimestamp": "2026-12-23T21:30:00Z"}}
    monkeypatch.setattr(Kubectl, "get", lambda *_: terminating)
    shown = with_namespace_state(cluster_state_with("QuorumLost", "All are away."))
    for text in (explanation(shown, ALIVE, ()), format_status(shown, ALIVE)):
        assert text.startswith("owl is being deleted with its namespace")
        assert "QuorumLost" not in text


def test_explain_says_that_a_deletion_retains_the_volumes() -> None:
    cluster = barcluster(deleted=True, finalizer=True)
    shown = ClusterState(Kubectl((), "bars"), {}, cluster, decided().status)
    text = explanation(shown, OperatorLiveness("operators", is_alive=False, text=""), None)
    assert text.startswith("night-owl is being deleted. Its volumes are retained.")
    assert "Bring the operator back" in text


@pytest.mark.parametrize(
    ("reason", "message"), [("AllReady", "Ready. Nothing was restored."), ("Repairing", "Busy.")]
)
def test_explain_shows_each_restore_warning_once(reason: str, message: str) -> None:
    restore = {"store": "s3://x", "lineage": "a", "backup": "b", "lastIndex": 9, "lastChange": ""}
    restore["warning"] = "There may be newer data."
    shown = cluster_state_with(
        reason, message, restore=restore, restoreSkipped="Nothing was restored."
    )
    text = explanation(shown, ALIVE, None)
    assert text.count("There may be newer data.") == text.count("Nothing was restored.") == 1
    assert "Restored: backup b from s3://x, up to entry 9" in text


def test_new_request_preserves_pending_requests() -> None:
    barcluster = cluster_state_with(given={FENCE: "owl-1,typo", REPLACE: "71"})
    assert admin_requests.fence(barcluster, "72").annotations == {FENCE: "owl-1,typo,owl-2"}
    assert admin_requests.unfence(barcluster, "typo").annotations == {FENCE: "owl-1"}
    with pytest.raises(Failure, match="replacement of owl-1 is already pending"):
        admin_requests.replace(barcluster, "owl-2")


@pytest.mark.parametrize("refused", ["fence", "replace", "transfer"])
def test_only_its_own_refusal_ends_the_wait_for_a_request(refused: str) -> None:
    status = decided(replace(barcluster(), requests=AdminRequests(**{refused: "typo"}))).status
    shown = cluster_state_with("OrderRefused", "Any words.", refusedRequest=status.refused_request)
    for make in (admin_requests.fence, admin_requests.replace, admin_requests.transfer):
        progress = progress_of(shown, make(shown, "owl-1").refused_by)
        assert progress.is_refused == (make.__name__ == refused)
    assert not progress_of(shown).is_refused, "a backup is not a request"
    assert decided(status=status).status.refused_request == ""


def test_a_restored_copy_has_no_field_that_needs_the_originals_ingress() -> None:
    state = cluster_state_with()
    manifest = state.manifest | {"apiVersion": "bitebyte.io/v1alpha1"}
    manifest["spec"] |= {
        "ingress": {"host": "bar.example.com"},
        "backup": {"store": "s3://owl", "secretName": "backups"},
        "mail": {"host": "smtp.example.com", "sender": "bar@example.com"},
        "oidc": {"issuer": "https://id.example.com", "clientId": "bar", "secretName": "sso"},
    }
    source = parse_cluster_state(state.kubectl, manifest)
    spec = restored_manifest(source, "copy", "newest", None)["spec"]
    assert not {"ingress", "oidc"} & set(spec)
    assert spec["mail"]["siteUrl"] == "https://bar.example.com"


def test_transfer_fails_when_another_member_is_elected_first() -> None:
    order = admin_requests.transfer(cluster_state_with(), "owl-1")
    with pytest.raises(Failure, match="owl-2 was elected"):
        order.is_done(cluster_state_with(leader={"name": "owl-2", "memberID": "72", "term": 5}))


@pytest.mark.parametrize(
    "found",
    [
        "cannot reach https://ann:hush@collector/v1",
        '{"url":"https://store/a?signature=hush"}',
        {"containers": [{"env": [{"name": "A", "value": "hush"}], "args": ["--key=hush"]}]},
        {"ingress": {"annotations": {"auth": "hush"}}},
    ],
)
def test_support_bundle_redacts_credentials(found: object) -> None:
    assert "hush" not in str(redacted(found))


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("wake --timeout soon", "such as 90s"),
        ("restore copy --until 2026-12-23T21:30", "with a UTC offset"),
        ("fence", "MEMBER"),
        ("fence owl owl-1 owl-2", "owl-2"),
    ],
)
def test_invalid_arguments_print_what_is_allowed(
    line: str, expected: str, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", "")  # without kubectl, no real cluster can be reached
    with pytest.raises(SystemExit, match="2"):
        run(line.split())
    assert expected in capsys.readouterr().err


@pytest.mark.parametrize(
    ("typed", "in_pod"),
    [
        ("account list -n bar --json", "account list --json"),
        ("-n bar admin --name owl delete cellar --yes", "admin delete cellar --yes"),
        ("admin settings --storage-mib 5 --help", "admin settings --storage-mib 5 --help"),
        ("account reset a@b", "account reset --site-url=https://bar.example.com a@b"),
    ],
)
@pytest.mark.parametrize("entry", ["ingress", "gateway", "neither"])
def test_site_commands_run_in_a_ready_pod_and_keep_their_exit_code(
    entry: str,
    typed: str,
    in_pod: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capfd: pytest.CaptureFixture[str],
) -> None:
    manifest = cluster_state_with().manifest
    get_route = "exit 1"  # simulates missing Gateway API CRDs
    if entry == "ingress":
        manifest["spec"]["ingress"] = {"host": "bar.example.com"}
    elif entry == "gateway":
        route = {"spec": {"hostnames": ["*.example.com", "bar.example.com"]}}
        get_route = f"echo '{json.dumps(route)}'"
    else:
        in_pod = in_pod.replace(" --site-url=https://bar.example.com", "")
    pods = [
        {
            "metadata": {
                "name": f"owl-{n}",
                "uid": str(n),
                "resourceVersion": "1",
                "labels": {"statefulset.kubernetes.io/pod-name": f"owl-{n}"},
            },
            "spec": {},
            "status": {
                "conditions": [
                    {
                        "type": "Ready",
                        "status": str(n == 1),
                        "lastTransitionTime": "2026-12-23T21:30:00Z",
                    }
                ]
            },
        }
        for n in range(2)
    ]
    kubectl = tmp_path / "kubectl"
    kubectl.write_text(f"""#!/bin/sh
case "$1 $2" in
  exec*) echo "$@"; exit 3;;
  "get pods") echo '{json.dumps({"items": pods})}';;
  *httproutes*) {get_route};;
  */owl) echo '{json.dumps(manifest)}';;
  *) echo '{json.dumps({"items": [manifest]})}';;
esac
""")
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert run(typed.split()) == 3
    assert (
        capfd.readouterr().out
        == f"exec owl-1 --container=node --namespace bar -- bitebyte {in_pod}\n"
    )


@pytest.mark.parametrize(
    ("typed", "warning"),
    [
        ("recover owl", "(?s)Power off the missing machines first.*--confirm 12ab"),
        ("replace owl-1 --timeout 0", "tolerates one failure fewer"),
        ("hibernate owl --timeout 0", "no backups.*BarDown"),
        ("restore copy --from owl --dry-run", "sends no webhooks"),
    ],
)
def test_risky_commands_repeat_the_warning_of_the_manual(
    typed: str,
    warning: str,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    manifest = cluster_state_with("QuorumLost", recoveryOffer=OFFER).manifest | {"apiVersion": "v1"}
    manifest["spec"]["backup"] = {"store": "s3://bucket/owl", "secretName": "keys"}
    manifest["status"]["clusterID"] = "7"
    kubectl = tmp_path / "kubectl"
    kubectl.write_text(f"#!/bin/sh\necho '{json.dumps(manifest)}'\n")
    kubectl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))
    assert run(typed.split()) == 0
    output = capsys.readouterr()
    # The recovery preview prints its warning to stdout. Other commands keep stdout for their
    # result.
    assert re.search(warning, output.out if typed.startswith("recover") else output.err)


@pytest.mark.parametrize(
    ("release", "command"),
    [
        ("", "kubectl --namespace bars --context=far patch barcluster/night-owl "),
        ("night", "helm upgrade night charts/bitebyte --namespace bars --kube-context=far "),
    ],
)
def test_explain_gives_steps_in_the_form_of_the_installation(release: str, command: str) -> None:
    cluster = replace(barcluster(paused=True), helm_release=release)
    shown = ClusterState(Kubectl(("--context=far",), "bars"), {}, cluster, decided(cluster).status)
    why, _, steps = explanation(shown, ALIVE, None).partition("What you can do")
    assert "PausedBySpec: spec.paused is true" in why
    assert f"To resume:\n      {command}" in steps
    assert ("kubectl" in steps) != bool(release)


def test_wake_warns_that_helm_values_can_hibernate_the_cluster_again() -> None:
    from_helm = cluster_state_with(given={"meta.helm.sh/release-name": "night"})
    assert "Helm release night" in admin_requests.wake(from_helm).warning
    assert not admin_requests.wake(cluster_state_with()).warning


def test_explain_names_the_helm_release_when_the_remedy_is_a_spec_change() -> None:
    failed = cluster_state_with("RolloutFailed", given={"meta.helm.sh/release-name": "night"})
    assert "values of Helm release night" in " ".join(explanation(failed, ALIVE, None).split())
    assert "Helm" not in explanation(cluster_state_with("RolloutFailed"), ALIVE, None)
