/**
 * The story that is told: what a lesson set up before its first step is nothing that one has done, nor is
 * the trouble that it makes later.
 */
import type { Activity } from '../../worker/protocol.ts';
import { CHANCE } from '../words/story.ts';
import { world } from '../state/world.svelte.ts';

const none: readonly Activity[] = [];
/** Simulated ms between trouble and the lesson's note of it. */
const NOTED_WITHIN = 5;

export function toldStory(): readonly Activity[] {
  const { story } = world.model;
  if (world.lessonId === undefined) return story;
  const { steps = [], troubleAt = [] } = world.lesson ?? {};
  const from = steps[0]?.begunAt;
  if (from === undefined) return none;
  const told = story.filter(({ at }) => at >= from);
  return troubleAt.length === 0 ? told : told.map((activity) => byChance(activity, troubleAt));
}

/** A fault is the hand's, unless it is one of the lesson's own. */
function byChance(activity: Activity, troubleAt: readonly number[]): Activity {
  const isOwn = faults.has(activity.did) && troubleAt.some((at) => isNear(at, activity.at));
  return isOwn ? { ...activity, by: CHANCE } : activity;
}

const isNear = (one: number, other: number): boolean => Math.abs(one - other) <= NOTED_WITHIN;

const faults: ReadonlySet<string> = new Set([
  ...['powered-off', 'powered-on', 'cable-cut', 'cable-mended', 'unit-stopped', 'unit-started'],
  ...['process-killed', 'pause-killed', 'container-killed'],
]);
