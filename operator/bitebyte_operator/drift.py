"""Detects drift between a Kubernetes object and its desired manifest. Pure.

The operator writes only objects that have drifted. An object has drifted if:
- a desired field is missing or different. Other fields, such as defaults, are ignored;
- a selector or a NetworkPolicy rule has been narrowed by an added field; or
- it was last applied from a different manifest, so server-side apply may have fields to remove.
"""

from typing import Any, Final

from bitebyte_operator.model.observed import Drift, ObjectRef
from bitebyte_operator.model.quantities import to_thousandths
from bitebyte_operator.resources.metadata import digest_of
from bitebyte_operator.resources.naming import APPLIED, Manifest


def with_digest(manifest: Manifest) -> Manifest:
    """Returns the manifest annotated with its own digest. The digest excludes the replica count,
    which follows the membership rather than the spec."""
    spec = manifest.get("spec")
    counted = manifest
    if manifest["kind"] == "StatefulSet" and isinstance(spec, dict):
        counted = manifest | {"spec": {**spec, "replicas": 0}}
    metadata = manifest["metadata"]
    annotations = {**metadata.get("annotations", {}), APPLIED: digest_of(counted)}
    return manifest | {"metadata": {**metadata, "annotations": annotations}}


def matches_desired(wanted: Manifest, found: Manifest) -> bool:
    """Checks `found` against a `with_digest` manifest, ignoring the replica count."""
    if wanted["kind"] == "StatefulSet":
        wanted = wanted | {"spec": {k: v for k, v in wanted["spec"].items() if k != "replicas"}}
    return _contains(found, wanted)


class DriftTracker:
    """Tells outside changes to one cluster's objects from the differences that the operator or a
    new spec has caused."""

    def __init__(self) -> None:
        self._absent_on_purpose: set[ObjectRef] = set()

    def expect_absence(self, ref: ObjectRef) -> None:
        """Records that the object's next creation corrects nothing."""
        self._absent_on_purpose.add(ref)

    def classify(
        self, ref: ObjectRef, wanted: Manifest | None, found: Manifest | None
    ) -> Drift | None:
        """Returns the outside change, if any. `wanted` must be `with_digest`."""
        if wanted is None:
            self.expect_absence(ref)
            return None
        if found is None:
            return None if ref in self._absent_on_purpose else Drift(ref, "deleted")
        if "deletionTimestamp" in found["metadata"]:
            return None
        self._absent_on_purpose.discard(ref)
        digest = wanted["metadata"]["annotations"][APPLIED]
        is_same_spec = found["metadata"].get("annotations", {}).get(APPLIED, digest) == digest
        return Drift(ref, "edited") if is_same_spec and not matches_desired(wanted, found) else None


def _contains(found: Any, wanted: Any, *, is_quantity: bool = False) -> bool:
    if isinstance(wanted, dict):
        if not isinstance(found, dict):
            # The API server omits empty objects.
            return not wanted and found is None
        return not _is_narrowed(found, wanted) and all(
            _contains(found.get(key), value, is_quantity=is_quantity or key in _QUANTITY_KEYS)
            for key, value in wanted.items()
        )
    if isinstance(wanted, list):
        return _contains_list(found or [], wanted)
    if is_quantity:
        return to_thousandths(found) == to_thousandths(wanted)
    # Many types also omit "", 0 and false.
    return found == wanted or (found is None and wanted in ("", 0, False))


_QUANTITY_KEYS: Final = frozenset({"requests", "limits", "sizeLimit"})
_SELECTOR_KEYS: Final = frozenset({"selector", "podSelector", "from", "to"})
"""These have no defaults, and server-side apply replaces them whole, which removes any addition."""


def _is_narrowed(found: Manifest, wanted: Manifest) -> bool:
    # An apply that omits a selector cannot remove one. It does replace a NetworkPolicy's rules.
    applied = _SELECTOR_KEYS & {*wanted, "from", "to"}
    return any(
        isinstance(found.get(key), dict | list) and not _contains(wanted.get(key), found[key])
        for key in applied
    )


def _contains_list(found: Any, wanted: list[Any]) -> bool:
    if not isinstance(found, list):
        return False
    if wanted and all(isinstance(one, dict) and "name" in one for one in wanted):
        # Lists of named items are merged by name, so other writers may add items.
        named = {one.get("name"): one for one in found if isinstance(one, dict)}
        return all(_contains(named.get(one["name"]), one) for one in wanted)
    return len(found) == len(wanted) and all(
        _contains(ours, one) for ours, one in zip(found, wanted, strict=True)
    )
