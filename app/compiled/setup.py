"""Compiles `bitebyte.compiled.MODULES` for the Python that runs this."""

from importlib.metadata import distribution
from pathlib import Path

from mypyc.build import mypycify
from setuptools import setup

from bitebyte.compiled import LIBRARY, MODULES, PACKAGE, source_digest

package = Path("build", "package")
package.mkdir(parents=True, exist_ok=True)
(package / "__init__.py").write_text(f"SOURCE_DIGEST = {source_digest()!r}\n")
# The compiler's run-time library becomes a part of what it makes.
notice = Path("build", "mypyc-LICENSE")
notice.write_text(distribution("mypy").read_text("licenses/LICENSE"))

library, *modules = mypycify(
    [
        *("--config-file=", "--follow-imports=silent", "--ignore-missing-imports"),
        "--warn-unreachable",  # What the compiler takes for that, it replaces by an error.
        *(f"../{name.replace('.', '/')}.py" for name in sorted(MODULES)),
    ],
    group_name=LIBRARY,
    opt_level="2",
    debug_level="0",
    strip_asserts=False,  # They stop a member whose core is wrong.
)
for module in modules:
    module.name = f"{PACKAGE}.{module.name}"

setup(
    packages=[PACKAGE],
    package_dir={PACKAGE: str(package)},
    ext_modules=[library, *modules],
    license_files=[str(notice)],
)
