import random
import threading

from bitebyte_releases.patterns import is_narrower


def test_patterns_are_compared_while_another_thread_draws_random_numbers():
    done = threading.Event()

    def draw():
        while not done.is_set():
            random.random()

    thread = threading.Thread(target=draw)
    thread.start()
    try:
        assert not is_narrower("^[a-z]{1,9}$", "^[a-y]{1,9}$")
        assert is_narrower("^[a-z]{1,8}$", "^[a-y]{1,9}$")
    finally:
        done.set()
        thread.join()
