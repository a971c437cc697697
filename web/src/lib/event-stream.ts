/** Reads server-sent events with fetch. Unlike EventSource, fetch exposes status codes and heartbeats, so the page can
 * detect an expired session and a stalled connection. */

import { currentMember } from "~/lib/member";

export interface StreamEvent {
  kind: string;
  data: Record<string, unknown>;
}

export interface StreamHandlers {
  onEvent(event: StreamEvent): void;
  onOpen(): void;
  onLost(): void;
  /** Called when the session has expired (401). The stream does not reconnect. */
  onUnauthorized(): void;
}

const SILENCE_MS_MAX = 25_000; // Two heartbeat intervals of 10 s, plus a margin.
const DELAY_MS_DEFAULT = 1_000;
const DELAY_MS_MAX = 3_000;
/** Behind a TCP load balancer, each of a browser's six open connections may still lead to a node whose database hangs.
 * That node closes them one refusal at a time, so this many refusals are retried without a delay. */
const PROMPT_RETRIES_MAX = 6;

export interface ParsedFrame {
  kind: string;
  data: string;
  id: string | undefined;
  retryMs: number | undefined;
}

/** Creates a parser that splits text into events (HTML standard, §9.2.6). It buffers an incomplete event. */
export function createFrameParser(): (text: string) => ParsedFrame[] {
  let pending = "";
  return (text) => {
    pending += text;
    const frames: ParsedFrame[] = [];
    for (;;) {
      const end = /\r\n\r\n|\n\n|\r\r/.exec(pending);
      if (end === null) return frames;
      const block = pending.slice(0, end.index);
      pending = pending.slice(end.index + end[0].length);
      const frame: ParsedFrame = { kind: "message", data: "", id: undefined, retryMs: undefined };
      const data: string[] = [];
      for (const line of block.split(/\r\n|\n|\r/)) {
        const colon = line.indexOf(":");
        if (colon === 0) continue; // A comment is a heartbeat.
        const field = colon === -1 ? line : line.slice(0, colon);
        const value = colon === -1 ? "" : line.slice(colon + 1).replace(/^ /, "");
        if (field === "event") frame.kind = value;
        else if (field === "data") data.push(value);
        else if (field === "id") frame.id = value;
        else if (field === "retry" && /^\d+$/.test(value)) frame.retryMs = Number(value);
      }
      frame.data = data.join("\n");
      if (frame.data !== "" || frame.id !== undefined || frame.retryMs !== undefined) frames.push(frame);
    }
  };
}

function parseData(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}

/** Waits for `ms`, or until `signal` is aborted or the page fails over to another member. */
function wait(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      unsubscribe();
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    const unsubscribe = currentMember.subscribe(end);
    signal.addEventListener("abort", end);
  });
}

/**
 * Reads the stream at `url` until `signal` is aborted or the API refuses the request. After a lost connection or a
 * failover, it reconnects with the last event id.
 *
 * The delay starts at the server's `retry` value and doubles up to 3 s, with jitter so that the clients of a failed
 * node do not all reconnect together.
 */
export async function followEventStream(
  url: string,
  handlers: StreamHandlers,
  { signal, credentials }: { signal: AbortSignal; credentials: RequestCredentials },
): Promise<void> {
  let lastEventId: string | undefined;
  let baseDelayMs = DELAY_MS_DEFAULT;
  let failures = 0;
  let promptRetries = 0;

  const read = async (response: Response, onSign: () => void): Promise<void> => {
    const parse = createFrameParser();
    const reader = (response.body as ReadableStream<BufferSource>).pipeThrough(new TextDecoderStream()).getReader();
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      onSign();
      for (const frame of parse(value)) {
        lastEventId = frame.id ?? lastEventId;
        baseDelayMs = frame.retryMs ?? baseDelayMs;
        if (frame.data !== "") handlers.onEvent({ kind: frame.kind, data: parseData(frame.data) });
      }
    }
  };

  while (!signal.aborted) {
    const attempt = new AbortController();
    const stop = () => attempt.abort();
    signal.addEventListener("abort", stop, { once: true });
    const member = currentMember.get();
    const unsubscribe = currentMember.subscribe(stop);
    let silence = setTimeout(stop, SILENCE_MS_MAX);
    try {
      const response = await member.fetch(url, {
        headers: {
          accept: "text/event-stream",
          ...(lastEventId === undefined ? {} : { "last-event-id": lastEventId }),
        },
        cache: "no-store",
        priority: "low", // The stream never ends, so it must not delay the page's other requests.
        credentials,
        signal: attempt.signal,
      });
      if (response.status === 401) return handlers.onUnauthorized();
      // Only a refusal from the API itself is final. A proxy returns 404 while it is loading its routes.
      if (
        [403, 404, 422].includes(response.status) &&
        response.headers.get("content-type")?.startsWith("application/problem+json") === true
      )
        return;
      const code = response.status === 503 ? parseData(await response.text()).code : undefined;
      // A node without a leader cannot check sessions, so a signed-in page gets a 503 instead of the event.
      if (code === "no_leader") handlers.onEvent({ kind: "no_leader", data: {} });
      if (code === "database_unavailable" && promptRetries < PROMPT_RETRIES_MAX) {
        promptRetries += 1;
        continue;
      }
      if (response.ok && response.body !== null) {
        handlers.onOpen();
        failures = 0;
        promptRetries = 0;
        await read(response, () => {
          clearTimeout(silence);
          silence = setTimeout(stop, SILENCE_MS_MAX);
        });
      }
    } catch {
      // The node is down or the stream has stalled. The loop reconnects.
    } finally {
      clearTimeout(silence);
      unsubscribe();
      signal.removeEventListener("abort", stop);
      attempt.abort();
    }
    if (signal.aborted) return;
    handlers.onLost();
    failures += 1;
    const delayMs = Math.min(DELAY_MS_MAX, baseDelayMs * 2 ** (failures - 1));
    if (member === currentMember.get()) await wait(delayMs * (0.5 + Math.random() / 2), signal);
  }
}
