import { useState } from "react";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Choice, Field, Select, TextArea } from "~/components/field";
import { EmptyState, ErrorState, Notice, Pill, Skeleton } from "~/components/states";
import { Stepper } from "~/components/stepper";
import { SuggestField } from "~/components/suggest-field";
import { showToast } from "~/components/toasts";
import { ConnectionLost } from "~/lib/problem";

const LOOKS = ["primary", "secondary", "quiet", "danger"] as const;
const TONES = ["plain", "accent", "good", "warn", "bad"] as const;

export function ComponentStates() {
  return (
    <>
      <Buttons />
      <Fields />
      <section aria-labelledby="states">
        <h2 id="states">Page states</h2>
        <p className="cluster">
          {TONES.map((tone) => (
            <Pill key={tone} tone={tone}>
              {tone}
            </Pill>
          ))}
        </p>
        <div className="stack">
          {TONES.map((tone) => (
            <Notice key={tone} tone={tone}>
              A message beside what it is about.
            </Notice>
          ))}
        </div>
        <Skeleton rows={2} label="Loading example" />
        <EmptyState title="Nothing here yet" action={<Button look="primary">Get started</Button>}>
          <p>Explain why the page is empty and what to do next.</p>
        </EmptyState>
        <ErrorState error={new ConnectionLost()} onRetry={() => undefined} />
      </section>
    </>
  );
}

function Buttons() {
  return (
    <section aria-labelledby="buttons">
      <h2 id="buttons">Buttons</h2>
      {[false, true].map((disabled) => (
        <p key={String(disabled)} className="cluster">
          {LOOKS.map((look) => (
            <Button key={look} look={look} disabled={disabled}>
              {look}
            </Button>
          ))}
        </p>
      ))}
      <p className="cluster">
        <Button onClick={() => showToast("Done.", { action: { label: "Undo", onPress: () => undefined } })}>
          Show a message
        </Button>
        <Button onClick={() => showToast("That didn’t work", { isBad: true })}>Show an error</Button>
        <ConfirmButton label="Ask first" question="Are you sure?" answer="Confirm" onConfirm={() => showToast("Done.")}>
          Explain what will be deleted.
        </ConfirmButton>
      </p>
    </section>
  );
}

function Fields() {
  const [count, setCount] = useState(1);
  const [typed, setTyped] = useState("");
  const [size, setSize] = useState<"small" | "large">("small");
  return (
    <section aria-labelledby="fields" className="stack">
      <h2 id="fields">Fields</h2>
      <Field label="With a hint" hint="What is expected." />
      <Field label="With an error" error="What is wrong, and what is allowed." defaultValue="?" />
      <Field label="Disabled" disabled />
      <SuggestField
        label="With suggestions"
        value={typed}
        onChange={setTyped}
        options={["Gin", "Ginger beer", "Grenadine"]}
      />
      <TextArea label="A few sentences" rows={2} />
      <Select
        label="Dropdown"
        value={size}
        options={[
          ["small", "Small"],
          ["large", "Large"],
        ]}
        onChange={(value) => setSize(value as typeof size)}
      />
      <Choice
        legend="Radio buttons"
        name="size"
        value={size}
        options={[
          ["small", "Small", "with a word on it"],
          ["large", "Large"],
        ]}
        onChange={setSize}
      />
      <Stepper label="Negroni" value={count} min={0} max={9} onChange={setCount} />
    </section>
  );
}
