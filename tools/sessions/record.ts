/** Plays scenarios, and saves their sessions and outcomes. */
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
import { recordBrowserStore } from './browser-store.ts';
import { readScenario, type Scenario } from './scenario.ts';

export interface RecordOptions {
  /** The checkout whose code plays the scenarios. */
  readonly checkout: string;
  /** The folder with the scenarios. */
  readonly scenarios: string;
  /** The release's folder. */
  readonly folder: string;
  /** The scenarios to record. If empty, all that are not recorded yet. */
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
    const text = await playScenario(scenario, checkout);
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
      const store = JSON.stringify(await recordBrowserStore(link, checkout), undefined, 1);
      writeFileSync(join(folder, 'browser-store.json'), `${store}\n`);
    }
  }
}

async function playScenario(scenario: Scenario, checkout: string): Promise<string> {
  if (scenario.isServed) return playServed(scenario, checkout);
  if (scenario.steps[0]?.line === 'script') return playScript(scenario, checkout);
  return `${JSON.stringify(await playOnPage(scenario))}\n`;
}
