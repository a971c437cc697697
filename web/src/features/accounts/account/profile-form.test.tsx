import { waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore } from "~/lib/account-store";
import { ProfileForm } from "./profile-form";

const ADA = {
  id: "ada",
  email: "ada@bar.example",
  display_name: "Ada",
  role: "customer",
  allergens: ["milk"],
} as const;

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  accountStore.set(null);
  document.body.replaceChildren();
});

it("keeps an allergy that was added on another device when saving a new one", async () => {
  let stored = { ...ADA, allergens: ["milk", "nuts"] };
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "PATCH") stored = { ...stored, ...((await request.json()) as object) };
    return Response.json(stored);
  });
  const place = document.body.appendChild(document.createElement("div"));
  void act(() =>
    createRoot(place).render(
      <QueryClientProvider client={new QueryClient()}>
        <ProfileForm account={ADA} />
      </QueryClientProvider>,
    ),
  );
  void act(() =>
    [...place.querySelectorAll("label")]
      .find(({ textContent }) => textContent.trim() === "eggs")
      ?.querySelector("input")
      ?.click(),
  );
  await waitFor(() => expect(accountStore.get()?.allergens).toEqual(["eggs", "milk", "nuts"]));
});
