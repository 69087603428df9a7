/**
 * The narration that is shown. It starts after the lesson's latest setup, and does not attribute the lesson's
 * faults to the learner. During an incident, or with `narration: own`, it has only the learner's own actions.
 */
import { isLearnerUser } from '../../../lib/learner-user.ts';
import { incidentPhase } from '../../../worker/for-lessons.ts';
import type { Activity } from '../../../worker/protocol.ts';
import { SCRIPTED_FAULT_USER } from '../../locales/phrases.ts';
import { world } from '../../state/world.svelte.ts';
import { help } from '../diagnosis/help.svelte.ts';
import { lesson } from './lesson.svelte.ts';
import { shows } from '../../workspace/layout/controls.ts';
import { plainNarration } from '../../workspace/narration/plain-narration.ts';

const none: readonly Activity[] = [];
/** The maximum simulated ms between a fault and the lesson's record of it. */
const NOTED_WITHIN = 5;
/** The sentences that name the cause of a failure, which a task may ask the learner to find. */
const causes: ReadonlySet<Activity['did']> = new Set(['unpullable', 'unplaced']);

export function visibleNarration(): readonly Activity[] {
  const { story } = world.model;
  if (world.lessonId === undefined) return story;
  const { steps = [], troubleAt: faultTimes = [] } = world.lesson ?? {};
  const from = (steps.findLast(({ setupAt }) => setupAt !== undefined) ?? steps[0])?.begunAt;
  if (from === undefined) return none;
  const hidesCauses = help.level !== 'automatic' && !lesson.isSolved;
  const visible = (shows('components') ? story : plainNarration(story)).filter(
    ({ at, did }) => at >= from && !(hidesCauses && causes.has(did)),
  );
  if (incidentPhase(world.lesson) === 'open' || lesson.module?.lesson.narration === 'own')
    return visible.filter(({ by }) => isLearnerUser(by));
  return faultTimes.length === 0
    ? visible
    : visible.map((activity) => attributeFault(activity, faultTimes));
}

/** Attributes a fault to the lesson if the lesson injected it. */
function attributeFault(activity: Activity, faultTimes: readonly number[]): Activity {
  const isOwn = faults.has(activity.did) && faultTimes.some((at) => isNear(at, activity.at));
  return isOwn ? { ...activity, by: SCRIPTED_FAULT_USER } : activity;
}

const isNear = (one: number, other: number): boolean => Math.abs(one - other) <= NOTED_WITHIN;

const faults: ReadonlySet<string> = new Set([
  ...['shut-down', 'erased'],
  ...[
    'powered-off',
    'powered-on',
    'zone-powered-off',
    'zone-powered-on',
    'cable-cut',
    'cable-mended',
    'unit-stopped',
    'unit-started',
  ],
  ...['component-held', 'component-stepped', 'component-released'],
  ...['process-killed', 'pause-killed', 'container-killed'],
]);
