import { t } from "@lingui/core/macro";
import { useFavourites } from "./favourites";
import { useMarkFavourite } from "./mark-favourite";
import styles from "./heart.module.css";

/** A heart button that toggles whether a drink is a favourite. */
export function Heart({ productId }: { productId: string }) {
  const isFavourite = useFavourites().has(productId);
  const mark = useMarkFavourite();
  return (
    <button
      type="button"
      className={styles.heart}
      aria-label={t`Favourite`}
      aria-pressed={isFavourite}
      onClick={() => mark.mutate({ id: productId, isFavourite: !isFavourite })}
    >
      <svg viewBox="0 0 24 24" width="26" height="26" aria-hidden="true" focusable="false">
        <path d="M12 20S4 14.8 4 9.3A4.3 4.3 0 0 1 12 7a4.3 4.3 0 0 1 8 2.3C20 14.8 12 20 12 20Z" />
      </svg>
    </button>
  );
}
