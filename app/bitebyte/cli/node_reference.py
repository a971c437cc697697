"""docs/reference/configuration.md, written from the code: `python -m
bitebyte.cli.node_reference`."""

from typing import Final

from bitebyte.cli.node_settings import Setting, node_settings

_HEAD: Final = """# Configuration

*Written by `make reference` from the fields of `NodeConfig` in `app/bitebyte/config/`; a test
holds the two equal.*

These are all the settings of a node. Whoever starts one with `bitebyte node` gives them as flags or
in the environment; the flag wins. A bar at home, the demo and the operator on Kubernetes choose
most of them by themselves.

- They are read once, at the start, and checked as a whole: a node that cannot use them names every
  mistake and ends with exit code 2.
- What is on or off is a flag without a value, and `true` or `false` in the environment.
- Secrets are files, never values, so that no list of processes shows them.

| flag, variable | value | default | meaning |
|---|---|---|---|
"""

_FOOT: Final = """
## The next setting

1. Write a field in `NodeConfig`, with its bounds in its type, its unit last in its name, and its
   text below it: the first paragraph is the help of its flag.
2. `make reference`, and commit `docs/reference/configuration.md` with it.
"""


def write_reference() -> str:
    """The page."""
    return _HEAD + "".join(map(_row, node_settings())) + _FOOT


def _row(setting: Setting) -> str:
    names = "<br>".join(f"`{name}`" for name in (setting.flag, *setting.variables))
    value = ", ".join(filter(None, (setting.form, setting.allowed))) or "on or off"
    default = f"`{setting.default}`" if setting.default else ""
    text = f"{setting.summary} {setting.details}".rstrip()
    return f"| {names} | {value} | {default} | {text} |\n"


if __name__ == "__main__":
    print(write_reference(), end="")
