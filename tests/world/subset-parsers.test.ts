/** Gives each parser of a subset the valid inputs and the typing errors of subset-parsers.txt. All share one world. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { descriptions } from '../../src/cli/descriptions.ts';
import { worldOf } from '../../src/cli/open-world.ts';
import { runScriptToEnd } from '../../src/cli/run-to-end.ts';
import { ScriptRunner } from '../../src/cli/script-runner.ts';
import { timeResolution } from '../../src/kernel/index.ts';
import { currentRevision, revisionKey } from '../../src/lib/corrections.ts';
import { HeadlessEngine } from '../../src/session/headless-engine.ts';
import { defaultEpoch } from '../../src/world/definition.ts';

const [head = '', ...sections] = readFileSync(
  new URL('subset-parsers.txt', import.meta.url),
  'utf8',
).split(/^## /m);

const tables = sections.map((section) => {
  const [first = '', ...rows] = section.trim().split('\n');
  const [title = '', command = ''] = first.split(/: (.*)/);
  return { title, command, rows };
});

/** Starts a world, and returns a function that runs a script in it and returns all output. */
function openWorld(): (script: string) => string {
  const opening = worldOf({ flags: { world: 'ha@latest' }, positional: [] });
  const scripts: ScriptRunner = new ScriptRunner(
    (input) => world.enter({ at: world.now + timeResolution, input }),
    0,
  );
  const { world } = new HeadlessEngine({
    ...opening,
    epoch: defaultEpoch,
    descriptions,
    inputs: [],
    book: { [revisionKey]: String(currentRevision) },
    sink: (entry) => scripts.handleEntry(entry),
  });
  world.runUntil(opening.definition.openAt);
  return (script) => {
    let [output, hasEnded] = ['', false];
    scripts.start(script, undefined, {
      printed: (_stream, more) => (output += more),
      ended: () => (hasEnded = true),
    });
    runScriptToEnd(world, () => hasEnded);
    return output;
  };
}

let run: (script: string) => string;

beforeAll(() => {
  run = openWorld();
  run((head.match(/(?<=^\$ ).*/gm) ?? []).join('\n'));
}, 120_000);

describe.each(tables)('$title', ({ command, rows }) => {
  it.each(rows)('%s', (row) => {
    const input = row.slice(2).replaceAll("'", String.raw`'\''`);
    const output = run(`x='${input}'; { ${command}; } < /dev/null || echo ERR`);
    const hasFailed = /\bERR\b|[eE]rror\b/.test(output);
    const namesLimit = /[kK]ubarium|simulated/.test(output);
    expect(output).not.toContain('internal error');
    if (row.startsWith('+')) expect(namesLimit || !hasFailed, output).toBe(true);
    else expect({ hasFailed, namesLimit }, output).toEqual({ hasFailed: true, namesLimit: false });
  });
});
