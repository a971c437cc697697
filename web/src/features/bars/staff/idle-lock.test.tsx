import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { rememberAccount } from "~/lib/account-store";
import { IdleLock } from "./idle-lock";

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("hides the pages once the server has locked the device, until the same person enters their PIN", async () => {
  const account = { id: "ada", email: "", display_name: "Ada", role: "merchant" } as const;
  const staff = [{ account_id: "ada", display_name: "Ada", pin_attempts_left: 5 }];
  let isLocked = false;
  client.setConfig({ baseUrl: "http://bar.test" });
  rememberAccount(account);
  vi.stubGlobal("fetch", async ({ url }: Request) => {
    if (url.endsWith("/activity") && isLocked) return Response.json({ code: "register_locked" }, { status: 403 });
    if (!url.endsWith("/session")) return Response.json({ staff, lock_after_s: 60, locks_in_s: isLocked ? 0 : 60 });
    isLocked = false;
    return Response.json({ account });
  });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <IdleLock bar="owl" signOut={null}>
        <p>Takings</p>
      </IdleLock>
    </QueryClientProvider>,
  );
  const page = await screen.findByText("Takings");
  isLocked = true;
  const name = await waitFor(() => {
    fireEvent.keyDown(document.body);
    return screen.getByRole("button", { name: "Ada" });
  });
  expect(page.isConnected).toBe(false);
  fireEvent.click(name);
  fireEvent.change(screen.getByLabelText("PIN for Ada"), { target: { value: "2580" } });
  fireEvent.click(screen.getByRole("button", { name: "Switch" }));
  await screen.findByText("Takings");
});
