from bar_scene import BarScene, numbered_id

from bitebyte.domain.kernel.limits import NOTIFICATIONS_MAX
from bitebyte.domain.kernel.view import find_or
from bitebyte.domain.notifications.inbox import InboxMarks, ReadMark, ReadNotifications


def read(scene: BarScene, *numbers: int) -> ReadNotifications:
    marks = tuple(ReadMark(numbered_id(n), n) for n in numbers)
    return scene.command(ReadNotifications, read=marks)


def test_only_the_newest_read_marks_are_kept_regardless_of_reading_order(scene: BarScene) -> None:
    numbers = range(NOTIFICATIONS_MAX + 20)
    for n in reversed(numbers):
        scene.accepted(read(scene, n))
    kept = [mark.at_ms for mark in find_or(scene.state, InboxMarks(scene.merchant_id)).marks]
    assert kept == list(numbers)[20:]


def test_marking_a_notification_read_again_changes_nothing(scene: BarScene) -> None:
    scene.accepted(read(scene, 1, 2))
    again = scene.do(read(scene, 2))
    assert (again.changes, again.events) == ((), ())
