"""A rollout is called an upgrade only if it changes an image."""

import pytest
from decide_builders import decided, observation, pod, reasons
from msgspec.structs import replace

from bitebyte_operator.model.observed import Pod


def current(ordinal: int) -> Pod:
    return replace(pod(ordinal), postgres_image="database:1")


@pytest.mark.parametrize(
    ("old_images", "during", "after"),
    [
        (("bar:2", "database:1"), "Reconfiguring", "Reconfigured"),
        (("bar:1", "database:1"), "Upgrading", "Upgraded"),
        (("bar:2", "database:0"), "Upgrading", "Upgraded"),
    ],
)
def test_a_rollout_keeps_its_name_until_the_last_pod_is_ready(
    old_images: tuple[str, str], during: str, after: str
) -> None:
    old = replace(pod(2, new=False), image=old_images[0], postgres_image=old_images[1])
    first = decided(observed=observation([current(0), current(1), old]))
    starting = observation([current(0), current(1), replace(current(2), is_ready=False)])
    last = decided(observed=starting, status=first.status)
    for decision in (first, last):
        assert reasons(decision)["Ready"] == ("False", during)
        assert reasons(decision)["Progressing"] == ("True", "Upgrading"), "programs wait on it"
    done = decided(observed=observation([*map(current, range(3))]), status=last.status)
    assert (first.events[-1].reason, done.events[-1].reason) == (during, after)
