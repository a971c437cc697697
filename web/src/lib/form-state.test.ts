import { act, renderHook } from "@testing-library/react";
import { expect, it } from "vitest";
import { useEdited } from "./form-state";

it("follows the saved value until the first edit, and again after a reset", () => {
  const { result, rerender } = renderHook(useEdited<string>, { initialProps: "cached" });
  rerender("fresh");
  act(() => result.current[1]((text) => `${text}, edited`));
  rerender("refetched");
  expect(result.current[0]).toBe("fresh, edited");
  act(() => result.current[2]());
  expect(result.current[0]).toBe("refetched");
});
