import { useLayoutEffect } from "react";
import { jumpTo } from "./jump";
import styles from "./menu.module.css";

let kept: { menu: string; index: number; top: number } | undefined;

const GROUP = `.${styles.group}`;
const groups = () => [...document.querySelectorAll(GROUP)];

/**
 * Restores the scroll position by drink. The router's position in pixels is wrong on return, because the real heights
 * above it have been replaced by estimates again.
 */
export function useRestoredScroll(): void {
  useLayoutEffect(() => {
    const menu = location.pathname;
    const left = kept;
    const frame = requestAnimationFrame(() => {
      const group = scrollY > 0 && left?.menu === menu && groups()[left.index];
      if (!group) return;
      // A group of search results is in no section.
      jumpTo(group.closest("section[data-index]") ?? group, () => {
        if (group.isConnected) scrollBy({ top: group.getBoundingClientRect().top - left.top, behavior: "instant" });
      });
    });
    return () => {
      cancelAnimationFrame(frame);
      // Probe two points, because the middle of the screen may hit a heading.
      const [group] = [2, 1.4].flatMap(
        (part) => document.elementFromPoint(innerWidth / 2, innerHeight / part)?.closest(GROUP) ?? [],
      );
      kept = group && { menu, index: groups().indexOf(group), top: group.getBoundingClientRect().top };
    };
  }, []);
}
