import { waitFor } from "@testing-library/react";
import { act, useRef } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it } from "vitest";
import { useKeptFocus } from "./use-kept-focus";

function Board({ waiting, making }: { waiting: string[]; making: string[] }) {
  const board = useRef<HTMLDivElement>(null);
  useKeptFocus(board);
  return (
    <div ref={board}>
      {[waiting, making].map((orders, column) => (
        <section key={column}>
          {orders.map((order) => (
            <li key={order}>
              <button type="button" data-step>
                {order}
              </button>
            </li>
          ))}
        </section>
      ))}
    </div>
  );
}

afterEach(() => document.body.replaceChildren());

it("moves the focus from a removed order to the next one, then the last one, then the next column", async () => {
  const page = createRoot(document.body.appendChild(document.createElement("div")));
  const show = (waiting: string[], making: string[]) =>
    act(async () => page.render(<Board waiting={waiting} making={making} />));
  await show(["1", "2", "3", "4"], ["0"]);
  document.querySelectorAll<HTMLElement>("[data-step]")[1]?.focus();
  await show(["1", "3", "4"], ["0", "2"]);
  await waitFor(() => expect(document.activeElement?.textContent).toBe("3"));
  await show(["1"], ["0", "2", "3", "4"]);
  await waitFor(() => expect(document.activeElement?.textContent).toBe("1"));
  await show([], ["0", "2", "3", "4", "1"]);
  await waitFor(() => expect(document.activeElement?.textContent).toBe("0"));
  page.unmount();
});
