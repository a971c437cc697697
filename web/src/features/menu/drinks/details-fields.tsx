import { t } from "@lingui/core/macro";
import { ManyOf } from "~/components/chips";
import { ConfirmButton } from "~/components/confirm-button";
import { Field } from "~/components/field";
import { FileField } from "~/components/file-field";
import { Check } from "~/components/staff/form";
import { Disclosure, Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { ALLERGENS, nameAllergen } from "~/lib/allergens";
import { describeError, type ApiProblem } from "~/lib/problem";
import { useChangePicture, type Product } from "./api";
import { changedDetails, type Details } from "./details";
import styles from "./drinks.module.css";

interface DetailsFieldsProps {
  bar: string;
  /** The drink as it is saved now. A new drink has no photo to change yet. */
  product: Product | undefined;
  start: Details;
  typed: Details;
  problem: ApiProblem | undefined;
  onChange(details: Details): void;
}

/** A collapsed section with the settings that few drinks need. */
export function DetailsFields({ bar, product, start, typed, problem, onChange }: DetailsFieldsProps) {
  const edit = (part: Partial<Details>) => onChange({ ...typed, ...part });
  const creditError = problem?.messageAt("/photo_credit");
  // The server states its limit in permille, but the field is in percent.
  const abvError = problem?.messageAt("/abv_permille") && t`Enter a value from 0 to 100.`;
  return (
    <Disclosure
      title={t`Photo, ABV and allergens`}
      onInvalidCapture={({ currentTarget }) => currentTarget.setAttribute("open", "")}
    >
      {product && <PictureField bar={bar} product={product} />}
      {product?.image && (
        <Field
          label={t`Photo credit`}
          maxLength={200}
          autoComplete="off"
          value={typed.photoCredit}
          error={creditError}
          onChange={(event) => edit({ photoCredit: event.currentTarget.value })}
        />
      )}
      <Field
        label={t`ABV (%)`}
        inputMode="decimal"
        pattern="\d{1,3}([.,]\d+)?"
        value={typed.abv}
        hint={t`Leave empty to calculate it from the ingredients`}
        error={abvError}
        onChange={(event) => edit({ abv: event.currentTarget.value })}
      />
      <ManyOf
        legend={t`Additional allergens`}
        value={typed.allergens}
        options={ALLERGENS.map((allergen) => [allergen, nameAllergen(allergen)] as const)}
        onChange={(allergens) => edit({ allergens })}
      />
      {product?.allergens_partial === true && product.recipe.length === 0 && (
        // Any saved list is a complete one, so an edit of the allergens ticks this too.
        <Check
          checked={changedDetails(start, typed).allergens !== undefined}
          onChange={({ currentTarget: { checked } }) =>
            edit(checked ? { isConfirmed: true } : { isConfirmed: undefined, allergens: start.allergens })
          }
        >
          {t`It has no other allergens`}
        </Check>
      )}
      <Hint>{t`Allergens follow from the ingredients: declare them on each ingredient. Add only what the recipe doesn’t show.`}</Hint>
    </Disclosure>
  );
}

function PictureField({ bar, product }: { bar: string; product: Product }) {
  const change = useChangePicture(bar);
  const { image, name } = product;
  return (
    <div className="stack">
      {image !== null && (
        <img className={styles.picture} src={image.medium} width={image.width} height={image.height} alt={name} />
      )}
      <FileField
        label={change.isPending ? t`Uploading…` : t`Upload photo`}
        accept="image/jpeg,image/png,image/webp"
        disabled={change.isPending}
        onFile={(file) => change.mutate({ product, file })}
      />
      {image !== null && (
        <ConfirmButton
          look="quiet"
          label={t`Remove photo`}
          disabled={change.isPending}
          question={t`Remove photo?`}
          answer={t`Yes, remove`}
          onConfirm={() => change.mutate({ product, file: null })}
        >
          {t`This can’t be undone. Guests will see an illustration instead.`}
        </ConfirmButton>
      )}
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
    </div>
  );
}
