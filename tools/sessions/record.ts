/** Plays scenarios, and writes down their sessions and what those come to. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { isSessionProblem, parseSession } from '../../src/session/session-file.ts';
import { toFragment } from '../../src/app/session/share.ts';
import { playScript } from './play-script.ts';
import { playOnPage } from './play-on-page.ts';
import { playServed } from './play-served.ts';
import { outcomeOf, stateText } from './outcome.ts';
import { keptInBrowser } from './browser-store.ts';
import { readScenario, type Scenario } from './scenario.ts';

export interface RecordOptions {
  /** Whose program plays them. */
  readonly checkout: string;
  /** Where the scenarios are. */
  readonly scenarios: string;
  /** The release's folder. */
  readonly folder: string;
  /** Those to record; all that are not there yet when empty. */
  readonly names: readonly string[];
}

export async function record({ checkout, scenarios, folder, names }: RecordOptions): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const all = readdirSync(scenarios).map((file) => file.replace(/\.txt$/, ''));
  for (const name of names.length === 0 ? all : names) {
    const path = join(folder, `${name}.json`);
    // A release is recorded once.
    if (existsSync(path)) continue;
    console.log(name);
    const scenario = readScenario(readFileSync(join(scenarios, `${name}.txt`), 'utf8'));
    const text = await played(scenario, checkout);
    const session = parseSession(text);
    if (isSessionProblem(session)) throw new Error(session.detail);
    const outcome = outcomeOf(session);
    writeFileSync(path, text);
    const commands = outcome.commands.map((line) => `${line}\n`).join('');
    writeFileSync(join(folder, `${name}.commands.txt`), commands);
    writeFileSync(join(folder, `${name}.state.txt`), stateText(outcome));
    const link = toFragment(session);
    if (link === undefined) continue;
    if (scenario.isShared) appendFileSync(join(folder, 'links.txt'), `${name} ${link}\n`);
    if (scenario.isKept) {
      const store = JSON.stringify(await keptInBrowser(link, checkout), undefined, 1);
      writeFileSync(join(folder, 'browser-store.json'), `${store}\n`);
    }
  }
}

async function played(scenario: Scenario, checkout: string): Promise<string> {
  if (scenario.isServed) return playServed(scenario, checkout);
  if (scenario.steps[0]?.line === 'script') return playScript(scenario, checkout);
  return `${JSON.stringify(await playOnPage(scenario))}\n`;
}
