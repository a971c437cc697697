"""Combines our defaults for the monitoring stack with the values that the user has set."""

import json
from typing import Any, Final

Values = dict[str, Any]

_RECORDED_DEFAULTS: Final = "bitebyteDefaults"
"""Helm stores one merged set of values. This key, which the chart ignores, says which were ours."""


def upgraded_values(defaults: Values, installed: Values) -> Values:
    """Returns today's defaults, overridden by whatever the user changed in the release."""
    earlier = json.loads(installed.get(_RECORDED_DEFAULTS, "{}"))
    return _merged(defaults, earlier, installed) | {_RECORDED_DEFAULTS: json.dumps(defaults)}


def _merged(defaults: Values, earlier: Values, installed: Values) -> Values:
    merged = dict(defaults)
    for key, value in installed.items():
        if key in earlier and value == earlier[key]:
            continue
        layers: list[Any] = [defaults.get(key, {}), earlier.get(key, {}), value]
        is_mapping = all(isinstance(layer, dict) for layer in layers)
        merged[key] = _merged(*layers) if is_mapping else value
    return merged
