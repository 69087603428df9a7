/** The text form of lanes: a line for each lane, and below it what happened there, in order. */
import type { Lane, Lanes, Run } from '../lanes.ts';
import { type Dictionary, type Phrase, translatePhrase } from '../phrase.ts';
import type { TextLine } from '../text-form.ts';
import { lengthOfTime, say } from '../words/time.ts';
import { laneIdOf } from './lanes-layout.ts';
import { timeText } from './pen.ts';
import { seriesOf } from './time-axis.ts';

export function linesOfLanes({ runs }: Lanes, depth: number, dictionary: Dictionary): TextLine[] {
  const read = (phrase: Phrase | undefined): string => translatePhrase(phrase ?? '', dictionary);
  const join = (...words: string[]): string => words.filter(Boolean).join(' · ');

  function factsOf(lane: Lane, { zero, gaps, arrows, lanes }: Run): { at: number; text: string }[] {
    const time = (at: number): string => timeText(at - zero, dictionary);
    const fact = (at: number, to: number, what: string) =>
      what === ''
        ? []
        : [
            {
              at,
              text: read(
                at === to ? say('at', time(at), what) : say('from', time(at), time(to), what),
              ),
            },
          ];
    return [
      ...lane.bars.flatMap(({ from, to, label }) => fact(from, to, read(label))),
      ...seriesOf(lane.signs).flatMap((series) => {
        const [{ at, shape, label }] = series;
        const result = shape === 'event' ? '' : say(shape === 'failure' ? 'failed' : 'succeeded');
        return fact(at, series.at(-1)?.at ?? at, read(label ?? result));
      }),
      ...(lane.values ?? []).flatMap(({ at, label }) => fact(at, at, label)),
      ...arrows.flatMap(({ from, to }) => {
        const target = from.lane === lane.id && lanes.find(({ id }) => id === to.lane);
        return target
          ? fact(from.at, from.at, read(say('leadsTo', read(target.name), time(to.at))))
          : [];
      }),
      ...gaps
        .filter((gap) => gap.lane === lane.id)
        .flatMap(({ from, to, label }) =>
          fact(from, to, join(read(lengthOfTime(to - from)), read(label))),
        ),
    ].sort((a, b) => a.at - b.at);
  }

  return runs.flatMap((run, index) => {
    const inner = run.label === undefined ? depth : depth + 1;
    const lines = run.lanes.flatMap((lane): TextLine[] => [
      {
        depth: inner,
        text: `${read(lane.caption)} ${read(lane.name)}`.trim(),
        id: laneIdOf(lane, index),
        key: lane.key,
      },
      ...factsOf(lane, run).map(({ at, text }) => ({
        depth: inner + 1,
        text,
        ...(run.isSeekable && { at }),
      })),
    ]);
    return run.label === undefined ? lines : [{ depth, text: read(run.label) }, ...lines];
  });
}
