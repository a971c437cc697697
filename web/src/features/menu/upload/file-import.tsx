import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { TableScreen } from "~/components/imports/table-screen";
import { Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import type { RowError } from "~/lib/imports/corrections";
import { isBlocked, mappingOf, type Mapping, type Stated } from "~/lib/imports/mapping";
import { describeInvalidFile, type FileOptions } from "./api";
import { isEncodingError } from "./letters";
import { LettersForm } from "./letters-form";
import { describeRefusal } from "./refusal";
import { UnusableFile, type Source } from "./source";

interface FilePreview {
  mapping: Mapping | null;
  errors: readonly RowError[];
  left_out?: readonly RowError[];
}

/**
 * Uploads a file whenever the user's options change. The last preview stays visible meanwhile, and after an error that
 * the user may have to correct in it. It may be applied only while `upload.isSuccess`.
 */
export function useFileReading<Options extends FileOptions, Preview extends FilePreview>(
  send: (file: Blob, options: Options) => Promise<Preview>,
) {
  const [shown, setShown] = useState<{ preview?: Preview; mapping?: Mapping | null }>({});
  const upload = useMutation({
    mutationFn: async ({ source, options }: { source: Source; options: Options }) => {
      const unfit = describeInvalidFile(source.upload);
      if (unfit !== null) throw new UnusableFile(unfit);
      return send(source.upload, options);
    },
  });
  const read = (source: Source, options: Options) =>
    upload.mutate(
      { source, options },
      {
        onSuccess: (preview) => setShown({ preview, mapping: preview.mapping }),
        onError: (error) => (mappingOf(error) || isEncodingError(error)) && setShown({ mapping: mappingOf(error) }),
      },
    );
  const discard = () => {
    setShown({});
    upload.reset();
  };
  return { ...shown, ...upload.variables, upload, read, discard };
}

interface FileImportProps<Options extends FileOptions, Preview extends FilePreview> {
  reading: ReturnType<typeof useFileReading<Options, Preview>>;
  /** Shown until a file has a preview or a table. */
  picker: ReactNode;
  /** Prevents changes while the preview is being applied. */
  isLocked: boolean;
  onReadAgain(options: Options): void;
  /** The preview, if there is one. */
  children: ReactNode;
}

/** Shows a menu or stock file with its preview, or with the reason that it has none. */
export function FileImport<Options extends FileOptions, Preview extends FilePreview>({
  reading: { source, options, preview, mapping, upload, discard },
  picker,
  isLocked,
  onReadAgain,
  children,
}: FileImportProps<Options, Preview>) {
  if (source === undefined || options === undefined) return picker;
  const { error } = upload;
  const refusal = isEncodingError(error) ? (
    <LettersForm
      codePage={options.codePage}
      names={[]}
      onChoose={(codePage) => onReadAgain({ ...options, codePage })}
    />
  ) : (
    error !== null && !isBlocked(mappingOf(error)) && <Refusal error={error} />
  );
  if (!preview && !mapping)
    return (
      <>
        {picker}
        {refusal}
      </>
    );
  const onChange = (stated: Stated) => onReadAgain({ ...options, stated });
  const table = mapping
    ? { mapping, stated: options.stated, isBusy: upload.isPending || isLocked, onChange }
    : undefined;
  return (
    <Section title={source.title}>
      <TableScreen
        table={table}
        errors={[...(preview?.errors ?? []), ...(preview?.left_out ?? [])]}
        isLocked={isLocked}
      >
        {refusal}
        {children || (
          <div>
            <Button onClick={discard}>{t`Choose another file`}</Button>
          </div>
        )}
      </TableScreen>
    </Section>
  );
}

export function Refusal({ error }: { error: unknown }) {
  const texts = error instanceof UnusableFile ? [error.message] : describeRefusal(error);
  return (
    <Notice tone="bad">
      {texts.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </Notice>
  );
}
