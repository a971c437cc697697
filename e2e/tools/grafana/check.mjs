// Checks dashboard files with Grafana's own libraries. Prints one JSON list of problems per file.
// Usage: node check.mjs FILE...

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { Window } from "happy-dom";
import { schemaProblems } from "./schema.mjs";

// @grafana/data expects a browser while it loads.
globalThis.window = new Window();
globalThis.document = window.document;
const data = createRequire(import.meta.url)("@grafana/data");
const theme = data.createTheme();

function succeeds(parse) {
  try {
    return Boolean(parse());
  } catch {
    return false;
  }
}

const isTime = (text) => data.dateMath.isValid(text);
const isInterval = (text) => data.rangeUtil.intervalToMs(text) > 0;
const isColor = (name) => data.colorManipulator.decomposeColor(theme.visualization.getColorByName(name));

/** The parser for a string under each key. The schema types these only as `string`. */
const PARSERS = {
  from: isTime,
  to: isTime,
  refresh: isInterval,
  interval: isInterval,
  unit: (unit) => data.getValueFormatterIndex()[unit],
  color: isColor,
  iconColor: isColor,
  fixedColor: isColor,
  calcs: (id) => data.fieldReducers.getIfExists(id),
  id: (id, path) => !path.endsWith(".matcher.id") || data.fieldMatchers.getIfExists(id),
};

function* valueProblems(value, key, path) {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) yield* valueProblems(item, key, `${path}[${index}]`);
  } else if (value !== null && typeof value === "object") {
    for (const [name, item] of Object.entries(value)) yield* valueProblems(item, name, `${path}.${name}`);
  } else if (typeof value === "string" && key in PARSERS && !succeeds(() => PARSERS[key](value, path))) {
    yield `${path}: Grafana cannot parse ${JSON.stringify(value)}`;
  }
}

for (const file of process.argv.slice(2)) {
  const dashboard = JSON.parse(readFileSync(file, "utf8"));
  console.log(JSON.stringify([...schemaProblems(dashboard), ...valueProblems(dashboard, "", "")]));
}
await window.happyDOM.close();
