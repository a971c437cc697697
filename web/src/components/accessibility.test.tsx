import { render } from "@testing-library/react";
import axe from "axe-core";
import { expect, it } from "vitest";
import { ConnectionLost } from "~/lib/problem";
import { Button } from "./button";
import { Choice, Field, Select, TextArea } from "./field";
import { EmptyState, ErrorState, Notice, Pill, Skeleton } from "./states";
import { Stepper } from "./stepper";
import { SuggestField } from "./suggest-field";

const ignore = () => undefined;

// `test_e2e_pages.py` runs axe-core on every route, but a loaded page shows few of these states. Contrast needs a
// browser's layout, so `lib/accent.test.ts` computes it instead.
it("has no axe-core violations in the states of loading, failure and invalid input", async () => {
  const options = [["small", "Small"]] as const;
  const { container } = render(
    <main>
      <Button disabled>Save</Button>
      <Field label="Name" hint="As guests see it." />
      <Field label="Price" error="Enter a price." />
      <Field label="Amount" inputMode="decimal" value="40123455" onChange={ignore} />
      <TextArea label="Method" error="This is too long." />
      <Select label="Size" value="small" options={options} lock="Managed elsewhere." onChange={ignore} />
      <Choice legend="Glass" name="glass" value="small" options={options} onChange={ignore} />
      <SuggestField label="Ingredient" value="" options={["Gin"]} error="Choose one." onChange={ignore} />
      <Stepper label="Negroni" value={0} min={0} max={9} onChange={ignore} />
      <Pill tone="warn">Low</Pill>
      <Notice tone="bad">Nothing was saved.</Notice>
      <Skeleton rows={2} label="Loading" />
      <EmptyState title="No drinks yet">Add one.</EmptyState>
      <ErrorState error={new ConnectionLost()} onRetry={ignore} />
    </main>,
  );
  const { violations, passes } = await axe.run(container, { rules: { "color-contrast": { enabled: false } } });
  expect(violations.map(({ id }) => id)).toEqual([]);
  expect(passes.map(({ id }) => id)).toContain("label");
});
