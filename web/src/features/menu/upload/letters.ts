import { t } from "@lingui/core/macro";
import type { ImportAnswer, UploadMenuData } from "~/client/types.gen";
import { ApiProblem } from "~/lib/problem";

/** The IANA name of a legacy, non-Unicode encoding. */
export type CodePage = NonNullable<NonNullable<UploadMenuData["query"]>["encoding"]>;

/** Lists the encodings, labelled by language, because users know a file's language but not its encoding. */
export function listCodePages(): [CodePage, string][] {
  const words: Readonly<Record<CodePage, string>> = {
    "windows-1252": t`Western European languages`,
    macintosh: t`Western European languages (classic Mac)`,
    ibm850: t`Western European languages (DOS)`,
    "windows-1250": t`Czech, Polish, Hungarian, Croatian, Romanian`,
    "windows-1251": t`Russian, Ukrainian, Bulgarian, Serbian`,
    "windows-1253": t`Greek`,
    "windows-1254": t`Turkish`,
    "windows-1255": t`Hebrew`,
    "windows-1256": t`Arabic, Persian, Urdu`,
    "windows-1257": t`Estonian, Latvian, Lithuanian`,
    "windows-1258": t`Vietnamese`,
    gbk: t`Chinese, simplified`,
    big5: t`Chinese, traditional`,
    shift_jis: t`Japanese`,
    "euc-kr": t`Korean`,
    "utf-8": t`Any language (UTF-8)`,
    "utf-16": t`Any language (UTF-16)`,
  };
  return Object.entries(words) as [CodePage, string][];
}

// Matches the server's encoding note. It quotes a word from the file, unless the user chose the encoding.
const READ_AS = /^read as ([\w-]+)(?:[^`]*`([^`]+)`)?/;
const IGNORED_COLUMNS = /^un(known|used) columns were ignored/; // The column mapping already shows them.
const SAMPLES_MAX = 6;

/** Returns the legacy encoding that was used to read the file, or null if the file declared its own. */
export function codePageOf({ notes }: Pick<ImportAnswer, "notes">): CodePage | null {
  const name = notes.map((note) => READ_AS.exec(note)?.[1]).find((found) => found !== undefined);
  return listCodePages().find(([codePage]) => codePage === name)?.[0] ?? null;
}

/** Returns the notes that are not about the encoding or ignored columns. */
export function otherNotes({ notes }: Pick<ImportAnswer, "notes">): string[] {
  return notes.filter((note) => !READ_AS.test(note) && !IGNORED_COLUMNS.test(note));
}

/** Returns the file's non-ASCII names, which show the user whether it was decoded correctly. */
export function nonAsciiSamples({
  changes,
  new_ingredients: ingredients,
  notes,
}: Pick<ImportAnswer, "changes" | "new_ingredients" | "notes">): string[] {
  const drinks = changes.filter(({ change }) => change !== "not_in_file");
  const names = new Set([
    ...drinks.map(({ product }) => product),
    ...ingredients,
    ...drinks.map(({ section }) => section),
  ]);
  const found = [...names].filter((name) => /[^\p{ASCII}]/u.test(name)).slice(0, SAMPLES_MAX);
  return found.length > 0 ? found : notes.flatMap((note) => READ_AS.exec(note)?.[2] ?? []);
}

// Encoding errors have no code of their own, so they are recognized by their detail text.
const ENCODING_ERROR = /`encoding`|is not text in/;

/** Whether a file was refused because its encoding is unknown or is not the chosen one. */
export function isEncodingError(error: unknown): boolean {
  return error instanceof ApiProblem && typeof error.body.detail === "string" && ENCODING_ERROR.test(error.body.detail);
}
