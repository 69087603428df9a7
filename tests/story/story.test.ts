/**
 * Whole plots, as the page tells them in both languages. A plot is `# prose`, `$ what is typed`,
 * `world bare`, `fault power-off worker-1` or `advance 30s`, with the sentences that follow.
 * `look worker-1` is followed by what the inspector says of a machine. LEADER is the machine on
 * which etcd leads. REWRITE=1 writes them anew.
 */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatClock } from '../../src/app/ui/format-time.ts';
import { reasonInEnglish } from '../../src/app/words/reasons.en.ts';
import { reasonInChinese } from '../../src/app/words/reasons.zh.ts';
import { createSentences as english } from '../../src/app/words/narration.en.ts';
import { type Sentence, plain } from '../../src/app/words/narration.ts';
import { createSentences as chinese } from '../../src/app/words/narration.zh.ts';
import { Observer } from '../../src/worker/observer/observer.ts';
import { worldByName } from '../../src/world/index.ts';
import { Player, durationMs } from '../../src/session/player.ts';
import { Onlooker } from './onlooker.ts';
import { isRewriting } from '../rewriting.ts';

const names = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.txt'));
const inEnglish = english(reasonInEnglish);
const inChinese = chinese(reasonInChinese);

describe('the story of', () => {
  it.each(names)('%s', { timeout: 120_000 }, (name) => {
    const path = join(import.meta.dirname, name);
    const expected = readFileSync(path, 'utf8');
    const told = tell(expected);
    if (isRewriting()) writeFileSync(path, told);
    expect(told).toBe(readFileSync(path, 'utf8'));
  });
});

function tell(plot: string): string {
  const definition = worldByName(/^world (.*)/m.exec(plot)?.[1] ?? 'three-nodes')!;
  const observer = new Observer(definition, 0);
  const onlooker = new Onlooker(observer);
  const sink = onlooker.take.bind(onlooker);
  const player = new Player({ world: definition.name, seed: 1, epoch: 0, sink });
  const steps = plot
    .split('\n')
    .filter((line) => /^(# |world |look |\$ |fault |advance )/.test(line));
  const leader = () => [...observer.machines].find(([, { raft }]) => raft?.role === 'leader')![0];
  let last = 0;
  return steps
    .map((step) => {
      const [verb = '', ...rest] = step.replace('LEADER', leader).split(' ');
      if (verb === 'look') return [step, ...onlooker.describe(rest.join(' ')), ''].join('\n');
      if (verb === '$') player.command('console', rest.join(' '), 600_000);
      else if (verb === 'fault') player.fault(rest.join(' '));
      else if (verb === 'advance') player.advance(durationMs(rest.join(' ')));
      const news = observer.narrator.update(true).filter(({ id }) => id > last);
      last = news.at(-1)?.id ?? last;
      const lines = news.flatMap((activity) => [
        `${formatClock(activity.at, 1).padStart(8)}  ${written(inEnglish[activity.did](activity), ': ', '.')}`,
        `${' '.repeat(10)}${written(inChinese[activity.did](activity), '：', '。')}`,
      ]);
      return [step, ...lines, ''].join('\n');
    })
    .join('\n');
}

const written = ({ what, why }: Sentence, colon: string, stop: string): string =>
  `${plain(what)}${why === undefined ? '' : colon + plain(why)}${stop}`;
