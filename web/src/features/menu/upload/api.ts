import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { commitMenuImport, uploadMenu } from "~/client/sdk.gen";
import type { ImportAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import type { CodePage } from "./letters";
import { NOTHING_STATED, statedQuery, type Stated } from "./mapping";

export type MenuImport = ImportAnswer;

/** How a file is to be read, beside what is in it. */
export interface ReadingOptions {
  /** What measures without a size hold at this bar, as typed; empty ones are not stated. */
  sizes: Readonly<Record<string, string>>;
  leavesOutFaulty: boolean;
  /** What somebody says of its letters; null: the file tells, or is asked. */
  codePage: CodePage | null;
  stated: Stated;
  /** Drinks to import although their recipes are incomplete. */
  confirmed: string[];
}

export const AS_IT_IS: ReadingOptions = {
  sizes: {},
  leavesOutFaulty: false,
  codePage: null,
  stated: NOTHING_STATED,
  confirmed: [],
};

/** What the API takes for stated sizes: `shot:4 cl;part:1 oz`. Undefined: none are stated. */
export function sizesParameter(sizes: ReadingOptions["sizes"]): string | undefined {
  const stated = Object.entries(sizes).filter(([, amount]) => amount.trim() !== "");
  return stated.length === 0 ? undefined : stated.map(([measure, amount]) => `${measure}:${amount.trim()}`).join(";");
}

export const FILE_BYTES_MAX = 2 * 1024 * 1024; // The API refuses more.

/** What the file picker offers. The API tells a file by what is in it, so any other may be dropped. */
export const FILE_KINDS =
  ".csv,.tsv,.txt,.xlsx,.xls,.ods,.json,.html,.htm,.zip,text/csv,text/html,application/json,application/zip,application/vnd.openxmlformats-officedocument.spreadsheetml.sheet,application/vnd.oasis.opendocument.spreadsheet,application/vnd.ms-excel";

/** Why a file cannot be a menu, before anything is sent; null where it may be one. */
export function describeUnfit(file: Pick<File, "size">): string | null {
  if (file.size > FILE_BYTES_MAX) return t`That file is over the 2 MB limit. Remove any images or split it up.`;
  return file.size === 0 ? t`That file is empty.` : null;
}

/** A file's bytes, untouched: a browser would take any text for UTF-8. */
export function asBody(file: File) {
  return { body: file as never, bodySerializer: null, headers: { "Content-Type": "application/octet-stream" } };
}

/** Sends a file and gets back what it would do. Nothing changes yet. */
export function usePreview(bar: string) {
  return useMutation({
    mutationFn: ({ file, options }: { file: File; options: ReadingOptions }) =>
      unwrap(
        uploadMenu({
          path: { bar },
          query: {
            sizes: sizesParameter(options.sizes),
            faulty: options.leavesOutFaulty ? "leave_out" : "refuse",
            encoding: options.codePage ?? undefined,
            ...statedQuery(options.stated),
            confirm: options.confirmed,
            default_thresholds: true,
          },
          ...asBody(file),
        }),
      ),
  });
}

/** Makes the uploaded menu the menu, all or nothing. Safe to repeat. */
export function useCommit(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: ({ id }: MenuImport) => unwrap(commitMenuImport({ path: { bar, import_id: id } })),
    onSuccess: () => {
      void queryClient.invalidateQueries({ queryKey: ["menu"] });
      void queryClient.invalidateQueries({ queryKey: ["stock"] });
    },
  });
}

export function exportAddress(bar: string, format: "csv" | "json" | "xlsx"): string {
  return `/api/v1/bars/${encodeURIComponent(bar)}/menu-export?format=${format}`;
}
