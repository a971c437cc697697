import { t } from "@lingui/core/macro";
import { useState } from "react";
import { barcodeDoubt, priceDoubt } from "~/components/amount-check";
import { Field, TextArea } from "~/components/field";
import { FieldRow, Form } from "~/components/staff/form";
import { SuggestField } from "~/components/suggest-field";
import { showToast } from "~/components/toasts";
import { usePartyMode } from "~/lib/bar";
import { useIsHome } from "~/lib/bar-kind";
import { fold } from "~/lib/fold";
import { moneyForField } from "~/lib/money";
import { ApiProblem } from "~/lib/problem";
import { lastSeen } from "~/lib/save-change";
import type { Product } from "./api";
import { DetailsFields } from "./details-fields";
import { useDraft } from "./draft";
import { Earnings, errorBelow, SaveFailure } from "./drink-news";
import { useReading, useSaveDrink, type Kept } from "./editor-api";
import { focusNextOnEnter } from "./enter-key";
import { MovedNotice } from "./moved-drinks";
import { NameField } from "./name-field";
import { newDrink } from "./new-drink";
import { PasteRecipe } from "./paste-recipe";
import { PastedText } from "./pasted-text";
import { RecipeHistory } from "./recipe-history";
import { RecipeFields, type LineNews } from "./recipe-fields";
import { ServingFields } from "./serving-fields";
import { SizeFields } from "./size-fields";
import {
  changedDrink,
  filledLines,
  isUnfinished,
  knownSection,
  typedOf,
  typedRecipe,
  withIngredients,
  type TypedDrink,
  type TypedLine,
} from "./typed";
import { withBlanksAs } from "./typed-sizes";
import { VisibilityField } from "./visibility-field";

interface DrinkFormProps {
  bar: string;
  kept: Kept;
  product: Product | undefined;
  /** Ingredients to start new lines with. */
  adding?: readonly string[] | undefined;
  onSaved(product: Product): void;
}

/** The drink editor's form, with field errors and the drink's margin. */
export function DrinkForm({ bar, kept, product, adding, onSaved }: DrinkFormProps) {
  const { names, products, moved } = kept;
  const isHome = useIsHome(bar);
  const { draft, edit, forget, removeStored, notice, isTouched } = useDraft<TypedDrink, Product | undefined>(
    `drink.${bar}.${product?.id ?? "new"}`,
    (typed) => typeof typed.details?.abv === "string" && Array.isArray(typed.lines),
    () => {
      const start =
        product === undefined
          ? newDrink(kept, isHome)
          : typedOf(product, names, product.needs_price ? "" : moneyForField(product.price_minor, product.currency));
      return { typed: start, start, opened: product };
    },
    ({ typed }) => withIngredients(typed, adding),
  );
  const { typed, start, opened } = draft;
  // A drink without a price stays hidden until it gets one, so it keeps the price field in party mode.
  const hidesPrice = usePartyMode(bar) && opened?.needs_price !== true;
  const needsPrice = !isHome && !hidesPrice;
  const save = useSaveDrink(bar, removeStored);
  const news = useReading(bar, typed, names, opened?.id);
  const reading = news?.reading;
  const currency = reading?.currency ?? opened?.currency;
  const problem = save.error instanceof ApiProblem ? save.error : undefined;
  const sections = [...new Set(products.map(({ section }) => section))];
  // The question waits until typing ends, because the first digit of a price is often a tenth of it.
  const [isTypingPrice, setIsTypingPrice] = useState(false);
  const doubt = priceDoubt(typed.price, opened);

  const submit = (name = typed.name) => {
    if (name !== typed.name) edit({ name });
    if (isTypingPrice && doubt !== "" && barcodeDoubt(typed.price) === "") return setIsTypingPrice(false);
    // A drink that has never had a price stays without one, which is not the same as 0.
    const prices = [typed.price, ...(typed.sizes?.options.map((size) => size.price) ?? [])];
    const keepsBlanks = needsPrice || ((opened?.needs_price ?? true) && prices.join("").trim() === "");
    const price = keepsBlanks ? typed.price : typed.price || "0";
    const sizes = keepsBlanks ? typed.sizes : withBlanksAs(typed.sizes, "price", "0");
    const asked = { ...typed, name, price, sizes, section: knownSection(typed.section, sections) };
    const change =
      opened === undefined
        ? undefined
        : { known: lastSeen(opened, save.error), patch: changedDrink(start, asked, names) };
    save.mutate(
      { typed: asked, names, change },
      {
        onSuccess: (saved) => {
          forget();
          showToast(t`${saved.name}: saved.`);
          onSaved(saved);
        },
      },
    );
  };

  const sent = save.variables === undefined ? [] : filledLines(save.variables.typed);
  const newsOf = (line: TypedLine): LineNews => {
    const place = news?.keys.indexOf(line.key) ?? -1;
    const sentAt = sent.findIndex((one) => JSON.stringify(one) === JSON.stringify(line));
    const refusal = errorBelow(problem?.errors, sentAt);
    return {
      read: reading?.lines[place],
      error: (line.amount.trim() === "" ? undefined : errorBelow(reading?.errors, place)) ?? refusal,
      isRefused: refusal !== undefined,
    };
  };

  return (
    <Form
      isPinned
      submit={opened === undefined ? t`Add to menu` : t`Save`}
      status={save}
      failure={<SaveFailure error={save.error} names={names} />}
      isDisabled={opened !== undefined && !isTouched}
      onSubmit={() => submit()}
      onKeyDown={focusNextOnEnter}
    >
      {notice}
      {product !== undefined && <MovedNotice bar={bar} product={product} moved={moved} />}
      <NameField {...{ bar, products, problem, typed, edit }} sent={save.variables?.typed} onKeepBoth={submit} />
      <FieldRow>
        <SuggestField
          label={t`Section`}
          required
          maxLength={80}
          value={typed.section}
          options={sections}
          error={problem?.messageAt("/section")}
          onChange={(section) => edit({ section })}
        />
        {!hidesPrice && !typed.sizes && (
          <Field
            label={currency === undefined ? t`Price` : t`Price (${currency})`}
            required={needsPrice && opened?.needs_price !== true}
            maxLength={32}
            inputMode="decimal"
            value={typed.price}
            autoComplete="off"
            enterKeyHint="next"
            error={
              problem?.messageAt("/price") ??
              (typed.price.trim() === ""
                ? undefined
                : reading?.errors.find(({ pointer }) => pointer === "/price")?.message)
            }
            doubt={barcodeDoubt(typed.price) || (isTypingPrice ? "" : doubt)}
            onInput={() => setIsTypingPrice(true)}
            onBlur={() => setIsTypingPrice(false)}
            onChange={(event) => edit({ price: event.currentTarget.value })}
          />
        )}
      </FieldRow>
      {opened === undefined && <PasteRecipe bar={bar} typed={typed} hasPrice={!hidesPrice} onFill={edit} />}
      {typed.paste && <PastedText bar={bar} typed={typed} paste={typed.paste} onFill={edit} />}
      <RecipeFields
        lines={typed.lines}
        ingredients={[...new Map([...names.values()].map((name) => [fold(name), name])).values()]}
        currency={hidesPrice ? undefined : currency}
        {...{ bar, newsOf }}
        onChange={(lines) => edit({ lines })}
      />
      {opened !== undefined && opened.recipe_version > 1 && (
        <RecipeHistory
          bar={bar}
          product={opened}
          names={names}
          onTake={(recipe) => edit({ lines: [...typed.lines.filter(isUnfinished), ...typedRecipe(recipe, names)] })}
        />
      )}
      <SizeFields
        {...{ bar, typed, currency, reading }}
        product={opened}
        hasPrices={!hidesPrice}
        refusals={problem?.errors}
        onChange={edit}
      />
      <ServingFields typed={typed} products={products} problem={problem} onChange={edit} />
      <TextArea
        label={t`Description`}
        rows={3}
        maxLength={2000}
        placeholder={t`Optional`}
        value={typed.description}
        error={problem?.messageAt("/description")}
        onChange={(event) => edit({ description: event.currentTarget.value })}
      />
      <DetailsFields
        {...{ bar, product, problem }}
        start={start.details}
        typed={typed.details}
        onChange={(details) => edit({ details })}
      />
      {opened !== undefined && <VisibilityField status={typed.status} onChange={(status) => edit({ status })} />}
      {reading !== undefined && !hidesPrice && !typed.lines.some(isUnfinished) && (
        <Earnings bar={bar} reading={reading} />
      )}
    </Form>
  );
}
