/**
 * A snapshot of the page's state as an update. A returning user sees it, paused, while the session
 * is being replayed.
 */
import type { SceneModel } from '../../scene/model.ts';
import type { LessonView, Playback, UpdateMessage, TerminalText } from '../../worker/protocol.ts';

/** The number of terminal characters kept: a few screens. */
const TEXT_MAX = 20_000;
const TICKS_MAX = 400;

export function viewSnapshotOf(
  model: SceneModel,
  playback: Playback,
  terminals: readonly TerminalText[],
  lesson: LessonView | undefined,
): UpdateMessage {
  const { now, machines, pods, owners, services, ticks, story } = model;
  return {
    update: {
      now,
      reset: true,
      machines: [...machines.values()],
      hollowNodes: [...model.hollowNodes.values()],
      pods: [...pods.values()],
      owners: [...owners.values()],
      services: [...services.values()],
      cards: [...model.cards.values()],
      removed: [],
      flights: [],
      ticks: ticks.slice(-TICKS_MAX),
      story,
      terminals: terminals.map((each) => ({ ...each, text: each.text.slice(-TEXT_MAX) })),
      ...(lesson === undefined ? {} : { lesson }),
    },
    playback: { ...playback, isPlaying: false, factor: 0, isSeeking: true },
  };
}
