import { QueryClient } from "@tanstack/react-query";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore } from "~/lib/account-store";
import { keepFavourite, keptFavourites } from "./favourites";
import { moveFavourites } from "./mark-favourite";

/** What the node answers for a drink; 0 is no answer. */
let statuses: Record<string, number>;
let asked: string[];

beforeEach(() => {
  statuses = {};
  asked = [];
  for (const id of ["old", "gone", "new"]) keepFavourite(id, true);
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async ({ url }: Request) => {
    const id = url.split("/").at(-1) ?? "";
    asked.push(id);
    const status = statuses[id] ?? 204;
    if (status === 0) throw new TypeError("no answer");
    return status === 204 ? new Response(null, { status }) : Response.json({ code: "refused" }, { status });
  });
});

afterEach(() => {
  keptFavourites.set([]);
  accountStore.set(null);
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

const signIn = () => accountStore.set({ id: "ada", email: "", display_name: "Ada", role: "customer" });

it("gives the account what the device has kept, the oldest first, and lets go of what is no drink", async () => {
  statuses = { gone: 404 };
  signIn();
  await moveFavourites(new QueryClient());
  expect(asked).toEqual(["old", "gone", "new"]);
  expect(localStorage.getItem("bitebyte.favourites")).toBeNull();
});

it("keeps on the device what no node has taken", async () => {
  statuses = { gone: 0 };
  signIn();
  await moveFavourites(new QueryClient());
  expect(keptFavourites.get()).toEqual(["new", "gone"]);
});

it("asks nothing for who is not signed in", async () => {
  await moveFavourites(new QueryClient());
  expect(asked).toEqual([]);
  expect(JSON.parse(localStorage.getItem("bitebyte.favourites") ?? "")).toEqual(["new", "gone", "old"]);
});
