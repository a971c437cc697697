import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button, ButtonLink } from "~/components/button";
import { StockRemarks } from "~/components/imports/stock-remarks";
import { FormFooter } from "~/components/staff/form";
import { IncludesOpened } from "~/components/staff/includes-opened";
import { Notice } from "~/components/states";
import { isFinalRefusal } from "~/lib/failure";
import { describeError } from "~/lib/problem";
import { isBlocked, NOTHING_STATED } from "~/lib/imports/mapping";
import { FileDrop } from "./file-drop";
import { FileImport, useFileReading } from "./file-import";
import { NameMatches } from "./name-matches";
import { plainSource } from "./source";
import { previewStockFile, useApplyStockFile, type StockFileKind, type StockOptions } from "./stock-api";
import { StockLines } from "./stock-lines";

const DEFAULT_OPTIONS: StockOptions = { stated: NOTHING_STATED, codePage: null, confirmed: [] };

interface StockUploadViewProps {
  bar: string;
  kind: StockFileKind;
  /** The ingredients to offer for names that the bar does not know. */
  ingredients?: readonly { id: string; name: string; tracking: string }[];
}

/** Imports a stocktake or a delivery from a file, with a preview before it is applied. */
export function StockUploadView({ bar, kind, ingredients }: StockUploadViewProps) {
  const reading = useFileReading((file, changed: StockOptions) => previewStockFile(bar, kind, file, changed));
  const { source, options, preview: shown, upload } = reading;
  const [excludedIds, setExcludedIds] = useState<string[]>([]);
  const apply = useApplyStockFile(bar, kind);
  const isDelivery = kind === "delivery";
  const choices = ingredients?.filter(({ tracking }) => isDelivery || tracking === "exact");
  // The delivery may have been recorded. Only an identical retry is safe, so the file cannot be changed.
  const isOpen = isDelivery && apply.isError && !isFinalRefusal(apply.error);
  const isLocked = apply.isPending || isOpen;

  // Any other change may alter what a row means, and so withdraws its confirmation.
  const readAgain = (changed: StockOptions, confirmed: number[] = []) => {
    apply.startOver();
    if (source) reading.read(source, { ...changed, confirmed });
  };
  const discard = () => {
    reading.discard();
    setExcludedIds([]);
    apply.startOver();
  };

  if (apply.isSuccess) {
    return (
      <Notice tone="good">
        <p>
          <strong>{isDelivery ? t`Delivery added to stock.` : t`Stock levels updated.`}</strong>
        </p>
        <p className="cluster">
          <ButtonLink to={isDelivery ? "/work/$bar/stock" : "/work/$bar/stocktake"} params={{ bar }}>
            {isDelivery ? t`View stock` : t`View variance`}
          </ButtonLink>
          <Button onClick={discard}>{t`Choose another file`}</Button>
        </p>
      </Notice>
    );
  }
  const picker = (
    <FileDrop
      isBusy={upload.isPending}
      isStock
      onFiles={([file]) => reading.read(plainSource(file), DEFAULT_OPTIONS)}
    />
  );
  return (
    <div className="stack">
      <FileImport reading={reading} picker={picker} isLocked={isLocked} onReadAgain={readAgain}>
        {shown && options && (
          <>
            <NameMatches
              bar={bar}
              matches={isOpen ? [] : shown.matches}
              choices={choices}
              isBusy={upload.isPending || apply.isPending}
              onChange={() => readAgain(options)}
            />
            {!isBlocked(shown.mapping) && !upload.isError && (
              <>
                <StockRemarks file={shown} onConfirm={(row) => readAgain(options, [...options.confirmed, row])} />
                <StockLines file={shown} isDelivery={isDelivery} />
              </>
            )}
            {isDelivery &&
              shown.lines.map(({ ingredient_id: id, name, received_ahead: ahead }) => (
                <IncludesOpened
                  key={id}
                  {...{ name, ahead }}
                  isExcluded={excludedIds.includes(id)}
                  onChange={(isExcluded) =>
                    isLocked ||
                    setExcludedIds(isExcluded ? [...excludedIds, id] : excludedIds.filter((other) => other !== id))
                  }
                />
              ))}
            {apply.isError && <Notice tone="bad">{describeError(apply.error)}</Notice>}
            <FormFooter>
              {shown.lines.length > 0 && !isBlocked(shown.mapping) && (
                <Button
                  look="primary"
                  disabled={!upload.isSuccess || apply.isPending}
                  onClick={() => apply.mutate({ file: shown, excludedIds })}
                >
                  {shown.errors.length > 0
                    ? t`Import without these rows`
                    : isDelivery
                      ? t`Add to stock`
                      : t`Update stock levels`}
                </Button>
              )}
              <Button onClick={discard} disabled={apply.isPending}>
                {t`Choose another file`}
              </Button>
            </FormFooter>
          </>
        )}
      </FileImport>
    </div>
  );
}
