import pytest
from bar_scene import BarScene


@pytest.fixture
def scene() -> BarScene:
    return BarScene()
