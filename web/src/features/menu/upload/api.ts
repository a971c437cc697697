import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { commitMenuImport, uploadMenu } from "~/client/sdk.gen";
import type { ImportAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import type { CodePage } from "./letters";
import { NOTHING_STATED, statedQuery, type Stated } from "~/lib/imports/mapping";

export type MenuImport = ImportAnswer;

/** The user's options for parsing any file. */
export interface FileOptions {
  /** The encoding that the user chose, or null to detect it. */
  codePage: CodePage | null;
  stated: Stated;
}

export interface ReadingOptions extends FileOptions {
  /** The typed size of each vague measure, such as a shot. Empty ones are not sent. */
  sizes: Readonly<Record<string, string>>;
  leavesOutFaulty: boolean;
  /** Drinks to import although their recipes are incomplete. */
  confirmed: string[];
  /** The user's own drinks that the collection's recipes replace. */
  replaced: string[];
  /** Whether the user has confirmed that the drinks in `maybe_alcohol_free` are. */
  isAlcoholFree: boolean;
}

export const DEFAULT_OPTIONS: ReadingOptions = {
  sizes: {},
  leavesOutFaulty: false,
  codePage: null,
  stated: NOTHING_STATED,
  confirmed: [],
  replaced: [],
  isAlcoholFree: false,
};

/** Formats the sizes for the API, as in `shot:4 cl;part:1 oz`. Returns undefined if there are none. */
export function sizesParameter(sizes: ReadingOptions["sizes"]): string | undefined {
  const stated = Object.entries(sizes).filter(([, amount]) => amount.trim() !== "");
  return stated.length === 0 ? undefined : stated.map(([measure, amount]) => `${measure}:${amount.trim()}`).join(";");
}

export const FILE_BYTES_MAX = 8 * 1024 * 1024; // The API refuses more.

/** The file types that the picker offers. The API detects the type from the content, so any file may be dropped. */
export const FILE_KINDS =
  ".csv,.tsv,.txt,.md,.markdown,.xlsx,.xls,.ods,.json,.html,.htm,.zip,text/csv,text/html,application/json,application/zip,application/vnd.openxmlformats-officedocument.spreadsheetml.sheet,application/vnd.oasis.opendocument.spreadsheet,application/vnd.ms-excel";

/** Photos can be chosen together with their recipes. */
export const MENU_FILE_KINDS = `${FILE_KINDS},.jsonld,.yaml,.yml,.paprikarecipes,.paprikarecipe,.jpg,.jpeg,.png,.webp`;

/** Returns the reason to reject a file before uploading it, or null if its size is acceptable. */
export function describeInvalidFile(file: Pick<File, "size">): string | null {
  if (file.size > FILE_BYTES_MAX) return t`That file is over the 8 MB limit. Remove any images or split it up.`;
  return file.size === 0 ? t`That file is empty.` : null;
}

/** Sends a file as raw bytes, because the browser would decode any text as UTF-8. */
export function asBody(file: Blob) {
  return { body: file as never, bodySerializer: null, headers: { "Content-Type": "application/octet-stream" } };
}

/** Uploads a file and returns a preview of its changes, without applying them. */
export function previewMenu(bar: string, file: Blob, options: ReadingOptions) {
  const query = {
    ...statedQuery(options.stated),
    encoding: options.codePage ?? undefined,
    sizes: sizesParameter(options.sizes),
    faulty: options.leavesOutFaulty ? "leave_out" : "refuse",
    confirm: options.confirmed,
    replace: options.replaced,
    alcohol_free: options.isAlcoholFree || undefined,
    file_name: file instanceof File ? file.name : undefined,
  } as const;
  return unwrap(uploadMenu({ path: { bar }, query, ...asBody(file) }));
}

/** Publishes the uploaded menu atomically. Safe to repeat. */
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

export function exportAddress(bar: string, format: "csv" | "json" | "xlsx" | "zip"): string {
  const bom = format === "csv" ? "&bom=true" : "";
  return `/api/v1/bars/${encodeURIComponent(bar)}/menu-export?format=${format}${bom}`;
}
