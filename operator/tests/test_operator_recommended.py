"""Every Kubernetes command that the docs or conditions recommend is run by a test."""

import ast
from pathlib import Path

import msgspec
from decide_builders import barcluster

import bitebyte_operator
from bitebyte_e2e.k8s.recommended import (
    BACKED_UP,
    GIVE_SEALING_KEYS,
    IN_A_POD,
    KEPT_VOLUMES,
    NEEDS_STORAGE,
    ON_A_CLUSTER,
    REMEDIES,
    REPLACE_TRIAL_CERTIFICATE,
    RESET_PASSWORD,
    SHOW_ADDRESSES,
    WITH_THE_PLUGIN,
    WITHOUT_AN_OPERATOR,
    in_pages,
    walkthrough_commands,
)
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_operator.decide import remedies


def test_every_documented_command_is_run_by_a_test() -> None:
    new_volume = remedies.recreate_volume(msgspec.structs.replace(barcluster(), namespace="bar"), 2)
    single = {*WITH_THE_PLUGIN, *ON_A_CLUSTER, *WITHOUT_AN_OPERATOR, *BACKED_UP, *NEEDS_STORAGE}
    single |= {REPLACE_TRIAL_CERTIFICATE, *IN_A_POD, *SHOW_ADDRESSES, RESET_PASSWORD}
    typed = {*walkthrough_commands(), *single, GIVE_SEALING_KEYS, KEPT_VOLUMES, new_volume}
    found = list(in_pages())
    assert len(found) > 50
    untyped = [one for one in found if one.text not in typed]
    assert not untyped, "run it in a test, and list it in e2e/bitebyte_e2e/k8s/recommended.py"
    stale = single - {one.text for one in found}
    assert not stale, "these commands are no longer recommended"


def test_every_remedy_in_a_condition_is_run_by_a_test() -> None:
    public = {
        value
        for name, value in vars(remedies).items()
        if callable(value) and value.__module__ == remedies.__name__ and not name.startswith("_")
    }
    assert public == set(REMEDIES)
    for remedy, file in REMEDIES.items():
        assert f"remedies.{remedy.__name__}(" in (REPOSITORY / file).read_text(), file


def test_only_the_remedies_module_builds_kubectl_commands() -> None:
    """Docstrings may mention kubectl."""
    for file in sorted(Path(bitebyte_operator.__file__).parent.rglob("*.py")):
        tree = ast.parse(file.read_text())
        docstrings = {id(one.value) for one in ast.walk(tree) if isinstance(one, ast.Expr)}
        reported = [
            one.value
            for one in ast.walk(tree)
            if isinstance(one, ast.Constant)
            and isinstance(one.value, str)
            and id(one) not in docstrings
            and "kubectl " in one.value
        ]
        assert not reported or file.name == "remedies.py", f"{file}: {reported}"
