import { render, screen } from "@testing-library/react";
import { expect, it, onTestFinished, vi } from "vitest";
import { useWidth } from "./use-width";

function Measured() {
  const [ref, width] = useWidth();
  return <output ref={ref}>{width}</output>;
}

it("knows the width before the first frame, without waiting for the observer", () => {
  const width = vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockReturnValue(328);
  vi.stubGlobal(
    "ResizeObserver",
    class {
      observe = vi.fn();
      disconnect = vi.fn();
    },
  );
  onTestFinished(() => {
    width.mockRestore();
    vi.unstubAllGlobals();
  });
  render(<Measured />);
  expect(screen.getByRole("status").textContent).toBe("328");
});
