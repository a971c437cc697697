import { t } from "@lingui/core/macro";
import type { KeptGroupAnswer, KeptOptionAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Chip } from "~/components/chips";
import { Field, Select } from "~/components/field";
import { Notice } from "~/components/states";
import { barcodeDoubt } from "~/components/amount-check";
import { FieldGroup, FieldRow } from "~/components/staff/form";
import { Hint, Section } from "~/components/staff/section";
import { describeContents } from "~/lib/label";
import { formatMoney } from "~/lib/money";
import { partsOf, textOf, type Part } from "./list-parts";
import { NEW_CHANGE, NEW_OPTION, type TypedChange, type TypedGroup, type TypedOption } from "./typed-choices";
import styles from "./drinks.module.css";

const OPTIONS_MAX = 12; // These limits match the API's.
const CHANGES_MAX = 6;
export const NAME_LENGTH_MAX = 40;

/** The values that the fields offer. Ingredients are identified by name. */
export interface Pantry {
  currency: string;
  all: readonly string[];
  inRecipe: readonly string[];
  /** The ingredients that the recipe or any option adds. */
  inGlass: readonly string[];
  saved: readonly KeptGroupAnswer[];
}

export function GroupFields({ part, pantry }: { part: Part<TypedGroup>; pantry: Pantry }) {
  const { value, number, errorAt, onChange } = part;
  const saved = pantry.saved.find(({ name }) => name === value.name)?.options;
  return (
    <Section
      title={t`Group ${number}`}
      action={<Button look="danger" onClick={part.onRemove}>{t`Remove group`}</Button>}
    >
      <Field
        label={t`Group name`}
        placeholder={t`Size, spirit, ice…`}
        required
        maxLength={NAME_LENGTH_MAX}
        {...textOf(part, "name")}
      />
      <FieldRow>
        <Field label={t`Min. selections`} type="number" required min={0} {...textOf(part, "min")} />
        <Field label={t`Max. selections`} type="number" required min={1} {...textOf(part, "max")} />
      </FieldRow>
      {partsOf(value.options, "options", errorAt, (options) =>
        options.length === 0 ? part.onRemove() : onChange({ options }),
      ).map((option) => (
        <OptionFields
          key={option.number}
          part={option}
          pantry={pantry}
          saved={saved?.find(({ name }) => name === option.value.name)}
        />
      ))}
      <Button
        disabled={value.options.length >= OPTIONS_MAX}
        onClick={() => onChange({ options: [...value.options, NEW_OPTION] })}
      >
        {t`Add option`}
      </Button>
    </Section>
  );
}

function describeSaved(option: KeptOptionAnswer, currency: string): string {
  const { available, servings_left: left, cost_minor: costMinor } = option;
  if (!available) return t`Unavailable: an ingredient is out of stock, or this option no longer matches the recipe.`;
  const cost = formatMoney(costMinor ?? 0, currency);
  return [
    left ? t`Enough for ${left}` : "",
    costMinor === null ? "" : t`Ingredient cost ${cost}`,
    describeContents(option),
  ]
    .filter(Boolean)
    .join(" · ");
}

function OptionFields({
  part,
  pantry,
  saved,
}: {
  part: Part<TypedOption>;
  pantry: Pantry;
  saved: KeptOptionAnswer | undefined;
}) {
  const { value, number, errorAt, onChange } = part;
  const { currency } = pantry;
  return (
    <FieldGroup legend={t`Option ${number}`}>
      <FieldRow>
        <Field label={t`Option`} required maxLength={NAME_LENGTH_MAX} {...textOf(part, "name")} />
        <Field
          label={t`Upcharge (${currency})`}
          placeholder="± 0"
          doubt={barcodeDoubt(part.value.price)}
          {...textOf(part, "price")}
        />
      </FieldRow>
      {partsOf(value.changes, "changes", errorAt, (changes) => onChange({ changes })).map((change) => (
        <ChangeFields key={change.number} part={change} pantry={pantry} />
      ))}
      {saved !== undefined && <Hint>{describeSaved(saved, currency)}</Hint>}
      <div className="cluster">
        <Chip label={t`Default`} checked={value.isDefault} onChange={() => onChange({ isDefault: !value.isDefault })} />
        <Button
          disabled={value.changes.length >= CHANGES_MAX}
          onClick={() => onChange({ changes: [...value.changes, NEW_CHANGE] })}
        >
          {t`Add recipe change`}
        </Button>
        <Button look="quiet" onClick={part.onRemove}>{t`Remove option`}</Button>
      </div>
    </FieldGroup>
  );
}

/**
 * Builds a select's options. They include the current value even if it is no longer valid, because it is still sent.
 */
function optionsOf(names: readonly string[], chosen: string, nothing = "…") {
  return [...new Set(["", ...names, chosen])].map((name) => [name, name || nothing] as const);
}

function ChangeFields({ part, pantry }: { part: Part<TypedChange>; pantry: Pantry }) {
  const { kind, ingredient, replacement } = part.value;
  const from = { add: pantry.all, scale: pantry.inGlass, remove: pantry.inRecipe, replace: pantry.inRecipe }[kind];
  const error = part.errorAt("ingredient") ?? part.errorAt("replacement");
  return (
    <div className={`stack ${styles.nested}`}>
      <FieldRow isWide>
        <Select
          label={t`Change type`}
          value={kind}
          options={[
            ["scale", t`Adjust amount`],
            ["replace", t`Swap`],
            ["add", t`Add`],
            ["remove", t`Leave out`],
            ["", t`No change`],
          ]}
          onChange={(to) => (to === "" ? part.onRemove() : part.onChange({ kind: to as typeof kind }))}
        />
        <Select
          label={t`Ingredient`}
          value={ingredient}
          options={optionsOf(from, ingredient, kind === "scale" ? t`Whole recipe` : undefined)}
          onChange={(name) => part.onChange({ ingredient: name })}
        />
        {kind === "replace" && (
          <Select
            label={t`Replace with`}
            value={replacement}
            options={optionsOf(pantry.all, replacement)}
            onChange={(name) => part.onChange({ replacement: name })}
          />
        )}
        {kind === "scale" && <Field label={t`Percentage`} type="number" required {...textOf(part, "percent")} />}
        {(kind === "add" || kind === "replace") && (
          <Field
            label={t`Amount`}
            required={kind === "add"}
            placeholder={kind === "add" ? "20 ml" : t`unchanged`}
            {...textOf(part, "amount")}
          />
        )}
      </FieldRow>
      {error !== undefined && <Notice tone="bad">{error}</Notice>}
    </div>
  );
}
