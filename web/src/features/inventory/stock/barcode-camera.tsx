import { t } from "@lingui/core/macro";
import { useEffect, useRef, useState } from "react";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { createBarcodeReader } from "./read-barcode";
import styles from "./stock.module.css";

const LOOK_EVERY_MS = 150;

/** Explains why the camera failed, and what the user can do. */
function describeCameraError(error: unknown): string {
  const name = error instanceof DOMException ? error.name : "";
  if (name === "NotAllowedError")
    return t`Camera access is blocked. Allow it in your browser, or enter the barcode number.`;
  if (name === "NotFoundError") return t`This device has no camera. Enter the barcode number instead.`;
  return t`The camera couldn’t start. Enter the barcode number instead.`;
}

/** Shows the camera until it detects a barcode. The video never leaves the device. */
export function BarcodeCamera({ onFound }: { onFound(code: string): void }) {
  const video = useRef<HTMLVideoElement>(null);
  const found = useRef(onFound);
  const [trouble, setTrouble] = useState<string | null>(null);
  useEffect(() => {
    found.current = onFound;
  });

  useEffect(() => {
    let isOver = false;
    let stream: MediaStream | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stop = () => {
      isOver = true;
      clearTimeout(timer);
      for (const track of stream?.getTracks() ?? []) track.stop();
    };
    const start = async () => {
      const screen = video.current;
      if (screen === null) return;
      if (!isSecureContext)
        return setTrouble(t`The camera requires a secure (HTTPS) connection. Enter the barcode number instead.`);
      stream = await navigator.mediaDevices.getUserMedia({
        video: { facingMode: "environment", width: { ideal: 1280 } },
      });
      if (isOver) return stop();
      screen.srcObject = stream;
      const [read] = await Promise.all([createBarcodeReader(), screen.play()]);
      const look = async () => {
        const code = await read(screen);
        if (isOver) return;
        if (code === null) timer = setTimeout(() => void look(), LOOK_EVERY_MS);
        else {
          stop();
          found.current(code);
        }
      };
      await look();
    };
    start().catch((error: unknown) => {
      if (!isOver) setTrouble(describeCameraError(error));
      stop();
    });
    return stop;
  }, []);

  if (trouble !== null) return <Notice tone="warn">{trouble}</Notice>;
  return (
    <div>
      <video ref={video} muted playsInline aria-label={t`Camera preview`} className={styles.camera} />
      <Hint>{t`Point the camera at the barcode.`}</Hint>
    </div>
  );
}
