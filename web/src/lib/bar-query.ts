import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { getBar } from "~/lib/first-calls";

/** The query behind `useBar`. It is separate so that it can run before the generated client has loaded. */
export const barOptions = (bar: string) => ({
  queryKey: ["bar", bar],
  queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getBar({ path: { bar }, headers }))),
});
