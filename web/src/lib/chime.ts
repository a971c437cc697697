import { createStore, useStore } from "~/lib/store";

/** The two notes of a small bell, made by the browser itself: there is no file to load or to lose. */

const NOTES_HZ = [880, 1318.5]; // A and the E above it: heard over voices, and friendly all night.
const NOTE_APART_S = 0.16;
const NOTE_FADES_S = 0.9;
const LOUDNESS = 0.35;
/** A chime that had to wait longer for a touch is dropped: they would all sound at once. */
const LATE_MS_MAX = 1_000;

let context: AudioContext | undefined;
/** Browsers keep a page silent until somebody has touched it, and iOS again after a call or a locked screen. */
const isMuted = createStore(false);

/** Resolves once the page may sound. Undefined where the browser has no sound, as that of an old television. */
async function wake(): Promise<AudioContext | undefined> {
  if (!("AudioContext" in globalThis)) return undefined;
  // Asked before somebody has touched the page, the browser refuses and complains. Older ones cannot tell.
  if (context === undefined && "userActivation" in navigator && !navigator.userActivation.hasBeenActive) {
    isMuted.set(true);
    return undefined;
  }
  const audio = (context ??= new AudioContext());
  const showState = () => isMuted.set(audio.state !== "running");
  // oxlint-disable-next-line unicorn/prefer-add-event-listener -- replaces the listener of the last call
  audio.onstatechange = showState;
  showState();
  if (audio.state !== "running") await audio.resume().catch(() => undefined); // Refused during a phone call.
  return audio.state === "running" ? audio : undefined;
}

/** Gets ready to sound: now, on any tap or key, and on returning to the page. Returns what ends that. */
export function prepareChime(): () => void {
  const ended = new AbortController();
  // Not `pointerdown`: a finger counts as a user gesture only once it is lifted.
  for (const kind of ["click", "keydown", "visibilitychange"])
    document.addEventListener(kind, () => void wake(), { capture: true, signal: ended.signal });
  void wake();
  return () => ended.abort();
}

/** Whether somebody has to touch the page before a chime is heard. */
export function useIsChimeMuted(): boolean {
  return useStore(isMuted);
}

export function playChime(): void {
  const askedAt = performance.now();
  void wake().then((audio) => audio !== undefined && performance.now() - askedAt < LATE_MS_MAX && ring(audio));
}

function ring(audio: AudioContext): void {
  for (const [index, frequency] of NOTES_HZ.entries()) {
    const start = audio.currentTime + index * NOTE_APART_S;
    const note = new OscillatorNode(audio, { type: "sine", frequency });
    const volume = new GainNode(audio, { gain: 0 });
    volume.gain.setValueAtTime(LOUDNESS, start);
    volume.gain.exponentialRampToValueAtTime(0.001, start + NOTE_FADES_S);
    note.connect(volume).connect(audio.destination);
    note.start(start);
    note.stop(start + NOTE_FADES_S);
  }
}
