/**
 * Tests the narration of whole scenarios in both languages. A scenario's lines are `# comment`, `$
 * command`, `world bare`, `fault power-off worker-1` or `advance 30s`, each followed by the
 * expected sentences. `look worker-1` is followed by the inspector's text for that machine. LEADER
 * stands for the machine of the etcd leader. `start shop` sets up a starting point, and `waits` lists the
 * sentences whose wait was cut short since the last such line. REWRITE=1 updates the files.
 */
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatClock } from '../../src/app/ui/format-time.ts';
import { messages as inEnglish } from '../../src/app/locales/en/narration.ts';
import { type Sentence, plain } from '../../src/app/locales/phrases.ts';
import { messages as inChinese } from '../../src/app/locales/zh/narration.ts';
import { Observer } from '../../src/views/observer/observer.ts';
import { worldByName } from '../../src/world/index.ts';
import { Player, durationMs } from '../../src/session/player.ts';
import type { StartingPoint } from '../../src/lib/starting-points.ts';
import { startingInputs } from '../../src/session/starting-points/inputs.ts';
import { LayoutChecker } from './layout-checker.ts';
import { isRewriting } from '../rewriting.ts';

const names = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.txt'));

describe('the narration', () => {
  it.each(names)('has the sentences recorded in %s', { timeout: 120_000 }, (name) => {
    const path = join(import.meta.dirname, name);
    const expected = readFileSync(path, 'utf8');
    const actual = narrate(expected);
    if (isRewriting()) writeFileSync(path, actual);
    expect(actual).toBe(readFileSync(path, 'utf8'));
  });
});

function narrate(scenario: string): string {
  const definition = worldByName(/^world (.*)/m.exec(scenario)?.[1] ?? 'three-nodes')!;
  const observer = new Observer(definition, 0);
  const checker = new LayoutChecker(observer);
  const sink = checker.take.bind(checker);
  const player = new Player({ world: definition.name, seed: 1, epoch: 0, sink });
  const steps = scenario
    .split('\n')
    .filter((line) => /^(# |world |look |\$ |fault |advance |start |waits$)/.test(line));
  const leader = () => [...observer.machines].find(([, { raft }]) => raft?.role === 'leader')![0];
  let last = 0;
  const listed = new Set<number>();
  return steps
    .map((step) => {
      const [verb = '', ...rest] = step.replace('LEADER', leader).split(' ');
      if (verb === 'look') return [step, ...checker.describe(rest.join(' ')), ''].join('\n');
      if (verb === '$') player.command('console', rest.join(' '), 600_000);
      else if (verb === 'fault') player.fault(rest.join(' '));
      else if (verb === 'advance') player.advance(durationMs(rest.join(' ')));
      else if (verb === 'start') {
        const { inputs, until } = startingInputs(rest[0] as StartingPoint, definition.openAt);
        for (const input of inputs) player.plan(input);
        player.advance(until - player.world.now);
      }
      const { all } = observer.narrator;
      const news = all.filter(({ id, isCutShort }) =>
        verb === 'waits' ? isCutShort && !listed.has(id) : id > last,
      );
      if (verb === 'waits') for (const { id } of news) listed.add(id);
      last = all.at(-1)?.id ?? last;
      const lines = news.flatMap((activity) => [
        `${formatClock(activity.at, 1).padStart(8)}  ${formatSentence(inEnglish[activity.did](activity), ': ', '.')}`,
        `${' '.repeat(10)}${formatSentence(inChinese[activity.did](activity), '：', '。')}`,
      ]);
      return [step, ...lines, ''].join('\n');
    })
    .join('\n');
}

const formatSentence = ({ what, why }: Sentence, colon: string, stop: string): string =>
  `${plain(what)}${why === undefined ? '' : colon + plain(why)}${stop}`;
