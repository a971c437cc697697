import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { DEFAULT_OPTIONS, previewMenu, useCommit, type ReadingOptions } from "./api";
import { FileDrop } from "./file-drop";
import { Downloads, FileFormat } from "./file-formats";
import { FileImport, Refusal, useFileReading } from "./file-import";
import { PhotoStatus } from "./photo-status";
import { usePhotoUploads } from "./photo-uploads";
import { Preview } from "./preview";
import { Published } from "./published";
import { openSource } from "./source";
import { useOpeningStock } from "./stock-api";
import { TextRecipes } from "./text-recipes";

/** Imports the menu from a file, with a preview before publishing, and exports it. */
export function UploadView({ bar, next }: { bar: string; next: ReactNode }) {
  const reading = useFileReading((file, changed: ReadingOptions) => previewMenu(bar, file, changed));
  const { source, options, preview, upload, read } = reading;
  const stock = useOpeningStock(bar);
  const commit = useCommit(bar);
  const photos = usePhotoUploads(bar);
  const opening = useMutation({ mutationFn: openSource });

  const discard = () => {
    reading.discard();
    commit.reset();
  };
  const choose = (files: File[]) => {
    discard();
    photos.upload.reset();
    stock.reset();
    opening.mutate(files, { onSuccess: (opened) => read(opened, DEFAULT_OPTIONS) });
  };
  const readAgain = (changed: ReadingOptions) => source && read(source, changed);
  const finish = () => {
    if (preview?.stock.length) stock.mutate(preview.stock);
    if (source && preview?.photos.length) photos.upload.mutate({ photos: preview.photos, files: source.files });
    reading.discard();
  };
  const picker = !photos.upload.isPending && (
    <FileDrop isBusy={opening.isPending || upload.isPending} onFiles={choose} />
  );

  return (
    <div className="stack">
      {commit.isSuccess && <Published bar={bar} menu={commit.data} />}
      <PhotoStatus {...photos} />
      {stock.isSuccess && <Notice tone="good">{t`Stock levels updated.`}</Notice>}
      {stock.isError && (
        <Notice tone="bad">
          <p>
            {t`Stock levels were not updated.`} {describeError(stock.error)}
          </p>
          <Button onClick={() => stock.mutate(stock.variables)}>{t`Try again`}</Button>
        </Notice>
      )}
      {commit.isSuccess && !stock.isPending && next}
      <FileImport reading={reading} picker={picker} isLocked={commit.isPending} onReadAgain={readAgain}>
        {source && options && preview && (
          <Preview
            {...{ bar, preview, options }}
            isReading={upload.isPending}
            isCommitting={commit.isPending}
            error={commit.error}
            onReadAgain={readAgain}
            onCommit={upload.isError ? undefined : () => commit.mutate(preview, { onSuccess: finish })}
            onDiscard={discard}
          >
            <TextRecipes {...{ bar, source, preview }} onChange={(corrected) => read(corrected, options)} />
          </Preview>
        )}
      </FileImport>
      {opening.isError && <Refusal error={opening.error} />}
      {!preview && !reading.mapping && <Downloads bar={bar} />}
      {!preview && !reading.mapping && <FileFormat />}
    </div>
  );
}
