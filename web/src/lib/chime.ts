import { createStore, useStore } from "~/lib/store";

/** Synthesises a two-note chime with Web Audio, so that there is no sound file to load. */

const NOTES_HZ = [880, 1318.5]; // A5 and E6 carry over voices without becoming annoying.
const NOTE_APART_S = 0.16;
const NOTE_FADES_S = 0.9;
const LOUDNESS = 0.35;
/** A chime that waits longer than this for a user gesture is dropped, or the queued chimes would all play at once. */
const LATE_MS_MAX = 1_000;

let context: AudioContext | undefined;
/** Browsers block audio until the first user gesture. iOS blocks it again after a phone call or a screen lock. */
const isMuted = createStore(false);

/** Starts or resumes the audio context. Returns undefined if audio is blocked or unsupported, as on an old TV. */
async function resumeAudio(): Promise<AudioContext | undefined> {
  if (!("AudioContext" in globalThis)) return undefined;
  // An `AudioContext` created before a user gesture logs a warning. Older browsers lack `userActivation`.
  if (context === undefined && "userActivation" in navigator && !navigator.userActivation.hasBeenActive) {
    isMuted.set(true);
    return undefined;
  }
  const audio = (context ??= new AudioContext());
  const showState = () => isMuted.set(audio.state !== "running");
  // oxlint-disable-next-line unicorn/prefer-add-event-listener -- replaces the listener of the last call
  audio.onstatechange = showState;
  showState();
  if (audio.state !== "running") await audio.resume().catch(() => undefined); // Fails during a phone call.
  return audio.state === "running" ? audio : undefined;
}

/** Tries to enable audio now, on every tap or key press, and when the page becomes visible. Returns a stop function. */
export function prepareChime(): () => void {
  const ended = new AbortController();
  // Not `pointerdown`: a finger counts as a user gesture only once it is lifted.
  for (const kind of ["click", "keydown", "visibilitychange"])
    document.addEventListener(kind, () => void resumeAudio(), { capture: true, signal: ended.signal });
  void resumeAudio();
  return () => ended.abort();
}

/** Whether the browser blocks the chime until the user taps the page. */
export function useIsChimeMuted(): boolean {
  return useStore(isMuted);
}

export function playChime(): void {
  const askedAt = performance.now();
  void resumeAudio().then((audio) => audio !== undefined && performance.now() - askedAt < LATE_MS_MAX && ring(audio));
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
