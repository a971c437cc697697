import { t } from "@lingui/core/macro";
import { Link, useMatchRoute, useNavigate } from "@tanstack/react-router";
import { Notice } from "~/components/states";
import { currentMember } from "~/lib/member";
import { describeError } from "~/lib/problem";
import { useAccount } from "~/lib/session";
import { useStore } from "~/lib/store";
import { useSignIn, type Credentials } from "./api";
import styles from "./demo-banner.module.css";

interface Demo {
  bar: string;
  guest: Credentials;
  merchant: Credentials;
}

/** Offers the demo's logins and links. `tag` is written by `demo/site_copy.py`; the site itself holds no password. */
export function DemoBanner({ tag }: { tag: HTMLMetaElement }) {
  const { bar, guest, merchant } = JSON.parse(tag.content) as Demo;
  const account = useAccount();
  const { origin } = useStore(currentMember);
  const signIn = useSignIn();
  const navigate = useNavigate();
  // The register fills the screen, so the banner would push its buttons out of view.
  if (useMatchRoute()({ to: "/work/$bar/register" }) !== false) return null;
  const login = (label: string, credentials: Credentials, to: "/bars/$bar" | "/work/$bar") =>
    account?.email !== credentials.email && (
      <button
        type="button"
        disabled={signIn.isPending}
        onClick={() => signIn.mutate(credentials, { onSuccess: () => void navigate({ to, params: { bar } }) })}
      >
        {label}
      </button>
    );
  return (
    <>
      <nav aria-label={t`Demo`} className={styles.banner}>
        <b>{t`Demo`}</b>
        {login(t`Sign in as guest`, guest, "/bars/$bar")}
        {login(t`Sign in as merchant`, merchant, "/work/$bar")}
        <Link to="/cluster">{t`Cluster`}</Link>
        <a href={`${origin}/api/v1/docs`}>{t`API docs`}</a>
      </nav>
      {signIn.isError && <Notice tone="bad">{describeError(signIn.error)}</Notice>}
    </>
  );
}
