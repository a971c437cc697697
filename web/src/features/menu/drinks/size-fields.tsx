import { t } from "@lingui/core/macro";
import { useId } from "react";
import { AmountCheck } from "~/components/amount-check";
import { Button } from "~/components/button";
import { Input, Select } from "~/components/field";
import { ActionMenu } from "~/components/staff/actions";
import { FieldGroup } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { joinNames } from "~/lib/lists";
import { formatMoney } from "~/lib/money";
import { formatRounded } from "~/lib/quantity";
import type { Product } from "./api";
import styles from "./drinks.module.css";
import type { Reading } from "./editor-api";
import { NAME_LENGTH_MAX, OPTIONS_MAX } from "./option-fields";
import { RenamedSizes } from "./renamed-sizes";
import type { TypedDrink } from "./typed";
import { filledSizes, NEW_SIZE, typedSizes, withMeasures, type TypedSize } from "./typed-sizes";

type Faults = readonly { pointer: string; message: string }[];

interface SizeFieldsProps {
  bar: string;
  typed: TypedDrink;
  product: Product | undefined;
  currency: string | undefined;
  hasPrices: boolean;
  reading: Reading | undefined;
  /** The errors of the last save. */
  refusals: Faults | undefined;
  onChange(change: Partial<TypedDrink>): void;
}

/** A drink's sizes, as one row each: name, amount and full price. */
export function SizeFields({ bar, typed, product, currency, hasPrices, reading, refusals, onChange }: SizeFieldsProps) {
  const { sizes } = typed;
  if (sizes === undefined) return <NoSizes {...{ typed, product, hasPrices, onChange }} />;
  const { options } = sizes;
  const set = (changed: TypedSize[]) => onChange({ sizes: { ...sizes, options: changed } });
  const remove = (size: TypedSize) => {
    const left = options.filter((other) => other !== size);
    if (left[0] === undefined) onChange({ sizes: undefined, price: size.price });
    else set(size.isDefault ? left.with(0, { ...left[0], isDefault: true }) : left);
  };
  const filled = filledSizes(sizes);
  const faults = [...(refusals ?? []), ...(reading?.errors ?? [])];
  const read = reading?.sizes ?? [];
  const measured = read.find(({ amount }) => amount !== undefined);
  const lines = measured?.measurable ?? [];
  const values = lines.map((line) => line.measures);
  const measures = sizes.measures ?? measured?.measures ?? "drink";
  const poured = (at: number) =>
    JSON.stringify(read[at]?.pours.map((pour) => [formatRounded(pour), pour.ingredient]) ?? []);
  const alike = filled.filter(
    (size, at) =>
      poured(at) !== "[]" &&
      filled.some(
        (other, n) => poured(n) === poured(at) && other.price !== "" && size.price !== "" && other.price !== size.price,
      ),
  );
  const names = joinNames(alike.map(({ name }) => name));
  return (
    <FieldGroup legend={t({ message: "Sizes", context: "Of a drink" })}>
      <div className={styles.rows} data-has-prices={hasPrices}>
        <div className={styles.captions} aria-hidden="true">
          <span>{t`Name`}</span>
          <span>{t`Amount`}</span>
          {hasPrices && <span>{currency === undefined ? t`Price` : t`Price (${currency})`}</span>}
        </div>
        {options.map((size, index) => (
          <SizeRow
            key={index}
            {...{ size, hasPrices, currency }}
            number={index + 1}
            read={reading?.sizes?.[filled.indexOf(size)]}
            fault={faults.find(({ pointer }) => pointer.startsWith(`/sizes/options/${filled.indexOf(size)}/`))}
            onEdit={(part) => set(options.with(index, { ...size, ...part }))}
            onDefault={() => set(options.map((other) => ({ ...other, isDefault: other === size })))}
            onRemove={() => remove(size)}
          />
        ))}
      </div>
      {(lines.length > 1 || measures !== "drink") && (
        <Select
          label={t`The amounts measure`}
          value={measures}
          options={[["drink", t`The whole drink`], ...lines.map((line) => [line.measures, line.ingredient] as const)]}
          onChange={(chosen) => onChange({ sizes: withMeasures(sizes, values, measures, chosen) })}
        />
      )}
      {alike.length > 0 && <Notice tone="warn">{t`${names} pour the same. How much is each?`}</Notice>}
      <div>
        <Button disabled={options.length >= OPTIONS_MAX} onClick={() => set([...options, NEW_SIZE])}>
          {t`Add size`}
        </Button>
      </div>
      {product?.sizes && <RenamedSizes bar={bar} product={product} names={filled.map(({ name }) => name)} />}
    </FieldGroup>
  );
}

function NoSizes({
  typed,
  product,
  hasPrices,
  onChange,
}: Pick<SizeFieldsProps, "typed" | "product" | "hasPrices" | "onChange">) {
  const suggested = product?.suggested_sizes;
  if (product !== undefined && suggested !== undefined) {
    const names = joinNames(suggested.options.map(({ name }) => name));
    return (
      <Notice tone="accent">
        <div className="cluster centred">
          <span>{t`${names} are modifiers. As sizes, they keep their prices and follow changes to the recipe.`}</span>
          <Button onClick={() => onChange({ sizes: typedSizes(suggested, product) })}>{t`Use as sizes`}</Button>
        </div>
      </Notice>
    );
  }
  if (!hasPrices) return null;
  const first = { ...NEW_SIZE, price: typed.price, isDefault: true };
  const name = product?.sizes?.name ?? t({ message: "Size", context: "A drink's size, on tickets and bills" });
  return (
    <div>
      <Button onClick={() => onChange({ sizes: { name, options: [first, NEW_SIZE] } })}>{t`Add sizes`}</Button>
    </div>
  );
}

interface SizeRowProps extends Pick<SizeFieldsProps, "hasPrices" | "currency"> {
  size: TypedSize;
  number: number;
  read: NonNullable<Reading["sizes"]>[number] | undefined;
  fault: Faults[number] | undefined;
  onEdit(part: Partial<TypedSize>): void;
  onDefault(): void;
  onRemove(): void;
}

function SizeRow({ size, number, hasPrices, currency, read, fault, onEdit, onDefault, onRemove }: SizeRowProps) {
  const noteId = useId();
  const field = (name: "name" | "amount" | "price") => ({
    value: size[name],
    autoComplete: "off",
    enterKeyHint: "next" as const,
    "aria-invalid": fault?.pointer.endsWith(`/${name}`) || undefined,
    "aria-describedby": noteId,
    onChange: (event: { currentTarget: HTMLInputElement }) => onEdit({ [name]: event.currentTarget.value }),
  });
  const marginMinor = read?.margin_minor ?? null;
  const margin = hasPrices && currency !== undefined && marginMinor !== null && formatMoney(marginMinor, currency);
  const facts = [
    size.isDefault && t`Default`,
    joinNames(read?.pours.map((pour) => `${formatRounded(pour)} ${pour.ingredient}`) ?? []),
    margin && t`Margin ${margin}`,
  ];
  return (
    <div className={styles.row} data-testid="size">
      <Input
        aria-label={t`Name of size ${number}`}
        placeholder={[t`Pint`, t`Half`][number - 1]}
        maxLength={NAME_LENGTH_MAX}
        {...field("name")}
      />
      {/* No example as a placeholder: it would look like the amount that an empty field pours. */}
      <Input
        aria-label={t`Amount of size ${number}`}
        placeholder={read?.amount && formatRounded({ amount: read.amount, unit: read.unit ?? "" })}
        maxLength={80}
        {...field("amount")}
      />
      {hasPrices && (
        <Input aria-label={t`Price of size ${number}`} inputMode="decimal" maxLength={32} {...field("price")} />
      )}
      <ActionMenu
        name={size.name.trim() || t`size ${number}`}
        actions={[
          !size.isDefault && { label: t`Make default`, onAction: onDefault },
          { label: t`Remove`, isDanger: true, onAction: onRemove },
        ]}
      />
      <p id={noteId} className={styles.note} data-invalid={fault !== undefined}>
        {fault?.message ?? facts.filter(Boolean).join(" · ")}
      </p>
      <AmountCheck typed={size.price} />
    </div>
  );
}
