import { expect, it } from "vitest";
import { changeOf, NO_DRAFT, tick, type Kind } from "./shelf-draft";

const kind = (id: string, more: Partial<Kind> = {}) =>
  ({ id, gives: [], in_stock: false, tracked: false, ...more }) as Kind;
const KINDS = [
  kind("Gin", { in_stock: true }),
  kind("Lime", { gives: ["Lime juice", "Lime wheel"] }),
  kind("Lime juice"),
  kind("Lime wheel", { tracked: true }),
];

it("ticks what a kind gives, but never what is tracked", () => {
  expect(changeOf(tick(NO_DRAFT, KINDS, ["Lime"], true), KINDS)?.add).toEqual(["Lime", "Lime juice"]);
});

it("has nothing to save after a tick is taken back, not even its barcode or its allergen check", () => {
  const ticked = { ...tick(NO_DRAFT, KINDS, ["Lime"], true), scanned: { "96385074": "Lime" }, checked: ["Lime"] };
  expect(changeOf(ticked, KINDS)).toMatchObject({ scanned: [{ id: "Lime" }], allergens_checked: ["Lime"] });
  expect(changeOf(tick(ticked, KINDS, ["Lime"], false), KINDS)).toBeNull();
});

it("removes only what was in stock", () => {
  expect(changeOf(tick(NO_DRAFT, KINDS, ["Gin", "Lime"], false), KINDS)?.remove).toEqual(["Gin"]);
});

it("tracks what is ticked, at the level chosen for it", () => {
  const draft = { ...tick(NO_DRAFT, KINDS, ["Lime"], true), levels: { Lime: "4", Vodka: "0.5" } };
  expect(changeOf(draft, KINDS)).toMatchObject({ track: true, levels: [{ id: "Lime", packs: "4" }] });
});
