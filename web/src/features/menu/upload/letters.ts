import { t } from "@lingui/core/macro";
import type { ImportAnswer, UploadMenuData } from "~/client/types.gen";
import { ApiProblem } from "~/lib/problem";

/** How a program that knows no Unicode saved the letters of a file, by IANA name. */
export type CodePage = NonNullable<NonNullable<UploadMenuData["query"]>["encoding"]>;

/** By what people know of a file: the language that is written in it. */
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

// With a word out of the file behind it, unless somebody has stated the code page.
const READ_AS = /^read as ([\w-]+)(?:[^`]*`([^`]+)`)?/;
const IGNORED_COLUMNS = /^un(known|used) columns were ignored/; // The mapping shows them.
const SAMPLES_MAX = 6;

/** In which code page the file was read; null where it said that itself. */
export function codePageOf({ notes }: Pick<ImportAnswer, "notes">): CodePage | null {
  const name = notes.map((note) => READ_AS.exec(note)?.[1]).find((found) => found !== undefined);
  return listCodePages().find(([codePage]) => codePage === name)?.[0] ?? null;
}

/** The notes that say something else. */
export function otherNotes({ notes }: Pick<ImportAnswer, "notes">): string[] {
  return notes.filter((note) => !READ_AS.test(note) && !IGNORED_COLUMNS.test(note));
}

/** Names out of the file that show whether its letters were read right: those with others than a to z. */
export function lettersOf({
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

// The answer has no code of its own for it, but names the parameter that helps, or what was stated.
const ABOUT_LETTERS = /`encoding`|is not text in/;

/** Whether a file was refused because nothing tells its code page, or because it is not in the chosen one. */
export function isInDoubt(error: unknown): boolean {
  return error instanceof ApiProblem && typeof error.body.detail === "string" && ABOUT_LETTERS.test(error.body.detail);
}
