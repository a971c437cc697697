"""The entry point of the `bitebyte` command."""

import gc
import sys


def main() -> None:
    """Runs the subcommand given on the command line and exits with its exit code."""
    # Imported objects live until exit, so garbage collection would only slow down startup.
    gc.disable()
    from bitebyte.cli import build_app
    from bitebyte.cli.ca_bundle import trusting_ca_bundle
    from bitebyte.cli.stop_signals import stopping_on_hangup

    app = build_app(sys.argv[1:])
    gc.freeze()
    gc.enable()
    with stopping_on_hangup(), trusting_ca_bundle():
        app()


if __name__ == "__main__":
    main()
