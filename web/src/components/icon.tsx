import type { ReactNode } from "react";

const PATHS = {
  glass: <path d="M4 5h16l-8 8.5Zm8 8.5V20m-4 0h8" />,
  receipt: <path d="M6 3.5h12v17l-3-2-3 2-3-2-3 2ZM9 8.5h6m-6 4h6" />,
  person: <path d="M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8Zm-7.5 8.5c.8-4 3.8-6 7.5-6s6.7 2 7.5 6" />,
  board: <path d="M4 4.5h4.5v15H4Zm5.750 0h4.5v9h-4.5Zm5.750 0H20v12h-4.5Z" />,
  stock: <path d="M10 3h4v4.5c2 1.2 3 2.7 3 5V21H7v-8.5c0-2.3 1-3.8 3-5ZM7 14h10" />,
  upload: <path d="M12 16V4m0 0L7.5 8.5M12 4l4.5 4.5M4 15v5h16v-5" />,
  share: <path d="M12 15V3.5m0 0L8 7.5M12 3.5l4 4M8 11H5v9.5h14V11h-3" />,
  bell: <path d="M6 16.5V11a6 6 0 0 1 12 0v5.5l1.5 2h-15ZM10 21h4" />,
  search: <path d="M11 18a7 7 0 1 0 0-14 7 7 0 0 0 0 14Zm5-2 4.5 4.5" />,
  plus: <path d="M12 5v14M5 12h14" />,
  minus: <path d="M5 12h14" />,
  close: <path d="M6 6l12 12M18 6 6 18" />,
  check: <path d="m5 12.5 4.5 4.5L19 7" />,
  moon: <path d="M19.5 14.5A8 8 0 0 1 9.5 4.5a8 8 0 1 0 10 10Z" />,
  sun: (
    <path d="M12 16.5a4.5 4.5 0 1 0 0-9 4.5 4.5 0 0 0 0 9ZM12 2.5v2m0 15v2m9.5-9.5h-2m-15 0h-2m16.2-6.7-1.4 1.4M6.7 17.3l-1.4 1.4m13.4 0-1.4-1.4M6.7 6.7 5.3 5.3" />
  ),
  warning: <path d="M12 4 2.8 20h18.4Zm0 6v4.5m0 2.5v.2" />,
  clock: <path d="M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18Zm0-14v5l3.5 2" />,
  arrow: <path d="M5 12h14m-6-6 6 6-6 6" />,
  back: <path d="M19 12H5m6-6-6 6 6 6" />,
  globe: (
    <path d="M12 21a9 9 0 1 0 0-18 9 9 0 0 0 0 18ZM3.4 9.5h17.2M3.4 14.500h17.200M12 3c-2.6 2.4-3.8 5.4-3.8 9s1.2 6.6 3.8 9c2.6-2.4 3.8-5.4 3.8-9S14.6 5.4 12 3Z" />
  ),
  chart: <path d="M5 20v-8m7 8V4m7 16V9" />,
  sliders: <path d="M4 7h16M4 17h16M9 4v6m6 4v6" />,
  more: <path d="M4 6h16M4 12h16M4 18h16" />,
  dots: <path d="M5 12h0m7 0h0m7 0h0" strokeWidth="3.4" />,
  store: <path d="M4 10v10h16V10M3 10l2-6h14l2 6a3 3 0 0 1-6 0 3 3 0 0 1-6 0 3 3 0 0 1-6 0Zm7 10v-6h4v6" />,
} satisfies Record<string, ReactNode>;

export type IconName = keyof typeof PATHS;

/** A line icon. Screen readers skip it, so it needs visible text next to it or a label on its button. */
export function Icon({ name, sizePx = 20 }: { name: IconName; sizePx?: number }) {
  return (
    <svg
      viewBox="0 0 24 24"
      width={sizePx}
      height={sizePx}
      aria-hidden="true"
      focusable="false"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.8"
      strokeLinecap="round"
      strokeLinejoin="round"
    >
      {PATHS[name]}
    </svg>
  );
}
