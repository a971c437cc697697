import { isProblem } from "~/lib/problem";

/** Awaits a route that the previous release lacks. During an upgrade, a member that has not been restarted yet
 * responds with `not_found`, and `fallback` gives the result instead. */
export async function withOlderMember<Newer, Older>(
  request: Promise<Newer>,
  fallback: () => Promise<Older>,
): Promise<Newer | Older> {
  try {
    return await request;
  } catch (error) {
    if (!isProblem(error, "not_found")) throw error;
    return fallback();
  }
}
