/**
 * A play as it was: what happened in its world, as far as lessons see it, and the moments at which one
 * looked. Goals are not on it, so a changed goal is judged by winding it, not by playing again.
 */
import type { Ms, TraceEntry } from '../../kernel/index.ts';
import type { Lesson, LessonMove } from '../lesson.ts';
import type { ApiObject } from '../../api/object.ts';
import { ClusterState, type MachineState } from '../../trace/cluster-state.ts';
import type { MachineFacts } from '../../trace/machine-facts.ts';
import { type Look, Witness } from './witness.ts';

export interface Tape {
  /** What there was when the world opened. */
  readonly objects: readonly ApiObject[];
  readonly hardware: readonly (readonly [string, MachineState])[];
  readonly facts: readonly (readonly [string, MachineFacts])[];
  readonly items: TapeItem[];
}

export type TapeItem =
  | TraceEntry
  | { readonly at: Ms; readonly move: LessonMove }
  /** One looked: what was seen has this name. */
  | ({ readonly at: Ms; readonly look: string } & Told);

/** What does not depend on the lesson's goals. */
export interface Told {
  /** The last line that was printed. */
  readonly printed: string;
  /** Why it did not go on. */
  readonly cause?: string;
  /** The number of the action that it did not get beyond. */
  readonly action?: number;
  /** Nothing else had been tried in this world before. */
  readonly isFresh: boolean;
}

export type Seen = Look & Told;

/** Most of a trace, and nothing that a lesson asks for. */
const passedOver: ReadonlySet<string> = new Set([
  ...['flight', 'hop', 'state', 'request', 'response', 'decision', 'probe', 'kube-proxy'],
  ...['terminal', 'output', 'pull', 'saved'],
]);

/** Of a packet's way its two ends are enough: they tell what became of a request. */
export const isForLessons = ({ record }: TraceEntry): boolean =>
  !passedOver.has(record.type) || (record.type === 'hop' && record['where'] === 'socket');

/** A tape that begins now. */
export const newTape = ({ objects, hardware, facts }: ClusterState): Tape => ({
  objects: [...objects.values()],
  hardware: [...hardware],
  facts: [...facts],
  items: [],
});

/** What is seen at each look, as the lesson is now. */
export function wind({ objects, hardware, facts, items }: Tape, lesson: Lesson): Map<string, Seen> {
  const cluster = new ClusterState();
  const before = { at: 0, site: 0 };
  for (const object of objects) {
    cluster.follow({ ...before, record: { type: 'write', verb: 'create', object } });
  }
  for (const [machine, { isOn, isCableCut }] of hardware) {
    cluster.follow({ ...before, record: { type: 'power', machine, isOn } });
    cluster.follow({ ...before, record: { type: 'cable', machine, isCut: isCableCut } });
  }
  for (const [machine, known] of facts) cluster.facts.set(machine, known);
  const witness = new Witness(lesson, cluster);
  const seen = new Map<string, Seen>();
  for (const item of items) {
    if ('record' in item) witness.take(item);
    else {
      witness.reach(item.at);
      if ('move' in item) witness.move(item.at, item.move);
      else {
        const { look, at, ...told } = item;
        seen.set(look, { ...witness.look(at), ...told });
      }
    }
  }
  return seen;
}
