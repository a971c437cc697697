"""The diagnostics behind `bitebyte doctor`. `machine.py` and `probes.py` measure, and `checks.py`
turns what they find into findings, without I/O."""
