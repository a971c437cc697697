import { QueryClient } from "@tanstack/react-query";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore } from "~/lib/account-store";
import { keepFavourite, keptFavourites } from "./favourites";
import { moveFavourites } from "./mark-favourite";

/** The fake server's HTTP status for each drink. 0 simulates a network failure. */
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

it("moves the device's favourites to the account, oldest first, and drops deleted drinks", async () => {
  statuses = { gone: 404 };
  signIn();
  await moveFavourites(new QueryClient());
  expect(asked).toEqual(["old", "gone", "new"]);
  expect(localStorage.getItem("bitebyte.favourites")).toBeNull();
});

it("keeps favourites on the device if they could not be uploaded", async () => {
  statuses = { gone: 0 };
  signIn();
  await moveFavourites(new QueryClient());
  expect(keptFavourites.get()).toEqual(["new", "gone"]);
});

it("uploads no favourites while the guest is signed out", async () => {
  await moveFavourites(new QueryClient());
  expect(asked).toEqual([]);
  expect(JSON.parse(localStorage.getItem("bitebyte.favourites") ?? "")).toEqual(["new", "gone", "old"]);
});
