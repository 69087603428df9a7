/**
 * What the page shows, as a report that shows it again: whoever comes back sees the cluster as they
 * left it while its history is being replayed. The clock stands and says so.
 */
import type { SceneModel } from '../../scene/model.ts';
import type { LessonView, Playback, UpdateMessage, TerminalText } from '../../worker/protocol.ts';

/** Characters of the terminal: some screens full. */
const TEXT_MAX = 20_000;
const TICKS_MAX = 400;

export function pictureOf(
  model: SceneModel,
  playback: Playback,
  terminal: TerminalText,
  lesson: LessonView | undefined,
): UpdateMessage {
  const { now, machines, pods, owners, services, ticks, story } = model;
  return {
    update: {
      now,
      reset: true,
      machines: [...machines.values()],
      pods: [...pods.values()],
      owners: [...owners.values()],
      services: [...services.values()],
      removed: [],
      flights: [],
      ticks: ticks.slice(-TICKS_MAX),
      story,
      terminals: [{ ...terminal, text: terminal.text.slice(-TEXT_MAX) }],
      ...(lesson === undefined ? {} : { lesson }),
    },
    playback: { ...playback, isPlaying: false, factor: 0, isSeeking: true },
  };
}
