"""The error that stops the demo."""


class DemoError(Exception):
    """The message is shown in the terminal, and tells the user what to do."""
