/** Puts a statechart's data into sentences. */
import type {
  ChartInstanceView,
  ChartShape,
  ChartStep,
  StatechartData,
} from '../../../worker/protocol.ts';
import { formatClock } from '../../ui/format-time.ts';
import { messages } from './messages.ts';
import type { ChartDictionary } from './dictionary.ts';

/**
 * Returns the event of a step, as the definition names it. A transition without an event is
 * recorded with the event before it, so it is recognized by its states.
 */
export function eventOf({ arrows }: ChartShape, { from, to, event }: ChartStep): string {
  const between = arrows.filter((arrow) => arrow.from === from && arrow.to === to);
  return between.find(({ type }) => type === event)?.event ?? 'always';
}

/** Returns what happened in a step, and why. */
export function describeStep(
  name: string,
  step: ChartStep,
  shape: ChartShape,
  words: ChartDictionary,
): string {
  const { started, went } = messages.current;
  const to = words.state(step.to).name;
  if (step.from === '') return started(name, to);
  const cause = words.event(eventOf(shape, step), step.to).about;
  return `${went(name, words.state(step.from).name, to)} ${cause}`.replace('。 ', '。');
}

/** Returns the text form: the instance's path, and every state with its transitions. */
export function describeChart(
  { shape, counts, entries }: StatechartData,
  instance: ChartInstanceView | undefined,
  words: ChartDictionary,
): string[] {
  const { describeState, transition, finalState } = messages.current;
  const path = (instance?.steps ?? []).map(
    (step) =>
      `${formatClock(step.at, 3)} ${describeStep(instance?.name ?? '', step, shape, words)} ${step.detail}`,
  );
  const states = shape.states.map(({ id, isFinal }) => {
    const { name, about } = words.state(id);
    const exits = shape.arrows
      .filter(({ from }) => from === id)
      .map(({ to, event }) => {
        const cause = words.event(event, to);
        return `${transition(name, words.state(to).name, `${cause.name} (${event})`)} ${cause.about}`;
      });
    const facts = describeState(`${name} (${id})`, counts[id] ?? 0, entries[id] ?? 0);
    return [facts, about, ...(isFinal ? [finalState] : exits)].join(' ');
  });
  return [...path, ...states];
}

/** Returns the running timers of all listed instances, each with the transition that it leads to. */
export function describeTimers(
  { shape, instances }: StatechartData,
  words: ChartDictionary,
): { subject: string; what: string; dueAt: number }[] {
  return instances.flatMap(({ name, isRunning, steps, timers }) =>
    Object.entries(isRunning ? timers : {}).flatMap(([type, dueAt]) => {
      const arrow = shape.arrows.find(
        (each) => each.type === type && each.from === steps.at(-1)?.to,
      );
      if (arrow === undefined) return [];
      const what = `${words.event(arrow.event, arrow.to).name} → ${words.state(arrow.to).name}`;
      return { subject: name, what, dueAt };
    }),
  );
}
