import { Redirect } from "~/components/redirect";
import { BarList } from "~/features/menu/guest-menu/bar-list";
import { useAccount } from "~/lib/session";
import { lastScan } from "~/lib/visit";

/** Table guests go to their bar's menu; everybody else chooses a bar. */
export function HomeRoute() {
  const role = useAccount()?.role ?? "guest";
  const scan = lastScan.get();
  return role === "guest" && scan !== null ? <Redirect to="/bars/$bar" params={{ bar: scan.bar }} /> : <BarList />;
}
