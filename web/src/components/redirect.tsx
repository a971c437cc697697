import { useNavigate, type NavigateOptions } from "@tanstack/react-router";
import { useEffect, useRef } from "react";

/**
 * Redirects once, on mount.
 *
 * The router's own `Navigate` navigates again whenever its props change. The page that is being left re-renders during
 * the navigation, which would cause a loop.
 */
export function Redirect(options: NavigateOptions) {
  const navigate = useNavigate();
  const destination = useRef(options);
  useEffect(() => {
    void navigate({ ...destination.current, replace: true });
  }, [navigate]);
  return null;
}
