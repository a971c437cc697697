"""The program `bitebyte`."""

from bitebyte.compiled import prefer_compiled


def main() -> None:
    """Runs the command that the arguments name, and exits with its code."""
    prefer_compiled()
    from bitebyte.cli import app

    app()


if __name__ == "__main__":
    main()
