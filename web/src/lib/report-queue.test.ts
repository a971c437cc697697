import { expect, it } from "vitest";
import { queueReport } from "./report-queue";

it("sends two reports at a time, skips abandoned ones, and continues after a failure", async () => {
  const log: string[] = [];
  const [abandoned, wanted] = [new AbortController(), new AbortController()];
  const request = (name: string) => async () => {
    log.push(`${name} sent`);
    abandoned.abort();
    await new Promise((resolve) => void setTimeout(resolve));
    log.push(`${name} done`);
    if (name === "sales") throw new Error("Too large");
  };
  const results = await Promise.allSettled([
    queueReport(abandoned.signal, request("sales")),
    queueReport(abandoned.signal, request("waste")),
    queueReport(wanted.signal, request("hours")),
    queueReport(wanted.signal, request("costs")),
  ]);
  expect(log).toEqual(["sales sent", "costs sent", "sales done", "hours sent", "costs done", "hours done"]);
  expect(results.map(({ status }) => status)).toEqual(["rejected", "rejected", "fulfilled", "fulfilled"]);
});
