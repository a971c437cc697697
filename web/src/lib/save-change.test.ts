import { describe, expect, it } from "vitest";
import { ApiProblem, ChangedMeanwhile } from "~/lib/problem";
import { changesOf, lastSeen, saveChange } from "~/lib/save-change";

const OPENED = {
  version: 1,
  glass: "coupe",
  allergens: ["milk"],
  threshold: { amount: "50", base: 50_000 } as { amount: string; base?: number } | null,
};
type Drink = typeof OPENED;

/** Simulates a server that rejects stale versions. Before each write, it applies the next concurrent change. */
function serve(...meanwhile: Partial<Drink>[]) {
  let stored = OPENED;
  const write = async (change: Partial<Drink>, version: number) => {
    const others = meanwhile.shift();
    if (others !== undefined) stored = { ...stored, ...others, version: stored.version + 1 };
    if (version !== stored.version) throw new ApiProblem(412, "stale_version", "", [], {});
    stored = { ...stored, ...change, version: version + 1 };
    return stored;
  };
  return { read: async () => stored, write };
}

describe("saving a change", () => {
  it("keeps another user's changes to other fields", async () => {
    const saved = await saveChange(
      OPENED,
      { glass: "rocks" },
      serve({ allergens: ["milk", "nuts"] }, { threshold: null }),
    );
    expect(saved).toMatchObject({ glass: "rocks", allergens: ["milk", "nuts"], threshold: null });
  });

  it("reports a conflict if another user changed the same field, and overwrites it on the next save", async () => {
    const server = serve({ allergens: ["milk", "nuts"] });
    const change = { allergens: ["eggs", "milk"], glass: "rocks" };
    const error: unknown = await saveChange(OPENED, change, server).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(ChangedMeanwhile);
    expect(error).toMatchObject({ fields: ["allergens"], current: { allergens: ["milk", "nuts"], glass: "coupe" } });
    expect(await saveChange(lastSeen(OPENED, error), change, server)).toMatchObject(change);
  });

  it("succeeds if another user set the field to the same value", async () => {
    const saved = await saveChange(
      OPENED,
      { threshold: { amount: "70" } },
      serve({ threshold: { amount: "70", base: 70_000 } }),
    );
    expect(saved.threshold).toMatchObject({ amount: "70" });
  });

  it("fails with stale_version if every retry meets another concurrent change", async () => {
    const restless = serve(...Array.from({ length: 9 }, () => ({ threshold: null })));
    await expect(saveChange(OPENED, { glass: "rocks" }, restless)).rejects.toMatchObject({ code: "stale_version" });
  });
});

it("includes only the changed fields in an update", () => {
  expect(changesOf(OPENED, { glass: "coupe", allergens: ["milk"], threshold: { amount: "50" } })).toEqual({});
  expect(changesOf(OPENED, { glass: "rocks", allergens: [], threshold: null })).toEqual({
    glass: "rocks",
    allergens: [],
    threshold: null,
  });
});
