import { probeOf, type Probe } from "~/lib/heartbeat";
import type { Member } from "~/lib/member";
import type { CarriedSession } from "./carried-session";

export interface WatchedMember extends Member {
  probe: Probe;
}

/** The member that served the page. The browser sends it the cookies. */
export function homeMember(session: CarriedSession): WatchedMember {
  return {
    origin: "",
    probe: probeOf(""),
    pending: 0,
    async fetch(input, init) {
      const response = await fetch(input, init);
      await session.note(input instanceof Request ? input.method : "GET", response, { setsCookies: true });
      return response;
    },
  };
}

/** A member that did not serve the page. Requests to it carry the session as a bearer token. */
export function otherMember(origin: string, clusterId: string, session: CarriedSession): WatchedMember {
  return {
    origin,
    probe: probeOf(origin, clusterId),
    pending: 0,
    async fetch(input, init) {
      const request = new Request(input, init);
      const { method } = request;
      const { pathname, search } = new URL(request.url);
      const headers = new Headers(request.headers);
      if (request.credentials !== "omit") session.addTo(headers, method);
      const response = await fetch(origin + pathname + search, {
        method,
        headers,
        ...(method === "GET" ? {} : { body: await request.arrayBuffer() }),
        cache: "no-store", // Responses that the browser has cached from that member lack the CORS headers.
        credentials: "omit",
        redirect: "error",
        signal: init?.signal ?? null,
      });
      await session.note(method, response, { setsCookies: false });
      return response;
    },
  };
}
