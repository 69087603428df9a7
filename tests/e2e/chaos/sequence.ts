/** Generates, plays and shrinks sequences. A sequence is a start, then steps such as `drag:50`. */
import { type Browser, test } from '@playwright/test';
import { SeededRandom } from '../../../src/kernel/random.ts';
import { actions, starts } from './actions.ts';
import { invariants } from './invariants.ts';
import { names } from './names.ts';
import { closeCatalogue } from './navigation.ts';
import { InvariantError, User } from './user.ts';

type Sequence = readonly string[];

interface Failure {
  readonly invariant: string;
  readonly detail: string;
  /** The sequence up to the step that failed. */
  readonly sequence: Sequence;
}

/** So many consecutive seeds contain every action, because each has its share of the table. */
export const coveringSeeds = 5;

/** Only a page that hangs takes so many ms for one step. */
const stepTimeout = 180_000;

export function generate(seed: number, length: number): Sequence {
  const random = new SeededRandom(seed, 'page chaos');
  const all = Object.keys(actions);
  const weighted = all.flatMap((name) => Array<string>(actions[name]!.weight).fill(name));
  const share = all.filter((_, index) => index % coveringSeeds === seed % coveringSeeds);
  const steps: string[] = [];
  while (steps.length < length) {
    const name = share.pop() ?? random.pick(weighted);
    const { variants } = actions[name]!;
    steps.splice(
      random.below(steps.length + 1),
      0,
      variants ? `${name}:${random.pick(variants)}` : name,
    );
  }
  const startNames = Object.keys(starts);
  return [startNames[seed % startNames.length]!, ...steps, 'copy', 'vim:save'];
}

async function playStep(user: User, step: string): Promise<void> {
  const [name = '', variant = ''] = step.split(':');
  const run = starts[name] ?? actions[name]?.run;
  if (!run) throw new Error(`There is no step “${name}”.`);
  // On a phone, an open guess has the playback bar's room.
  const skip = user.page.locator('.without-bars .prediction .skip');
  if (await skip.isVisible()) await user.click(skip);
  await run(user, variant);
  await closeCatalogue(user);
  await user.settle();
  for (const [invariant, check] of Object.entries(invariants))
    await user.until(invariant, () => check(user));
  // A notice may cover a control. It may also close by itself, so a real click could miss it.
  await user.page
    .locator('.notice')
    .getByLabel(names.page((m) => m.dismiss))
    .evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click());
}

/** Plays a sequence with empty storage. Returns its first failure, and saves a screenshot of it. */
export async function play(browser: Browser, sequence: Sequence): Promise<Failure | undefined> {
  const user = await User.create(browser, { width: 1366, height: 650 });
  const played: string[] = [];
  try {
    for (const step of sequence) {
      played.push(step);
      await test.step(step, () => playStep(user, step), { timeout: stepTimeout });
    }
    return undefined;
  } catch (error) {
    const path = test.info().outputPath(`after-${played.length}-steps.png`);
    await user.page.screenshot({ path }).catch(() => undefined);
    const invariant = error instanceof InvariantError ? error.invariant : 'an action finishes';
    return { invariant, detail: (error as Error).message, sequence: played };
  } finally {
    await user.page.context().close();
  }
}

/** Removes ever smaller runs of steps while the sequence still fails, for about so many ms. */
export async function shrink(browser: Browser, failure: Failure, ms: number): Promise<Failure> {
  const deadline = Date.now() + ms;
  let shortest = failure;
  for (let size = failure.sequence.length >> 1; size > 0; size >>= 1) {
    for (let from = 1; from + size < shortest.sequence.length && Date.now() < deadline;) {
      const found = await play(browser, shortest.sequence.toSpliced(from, size));
      // One fault can break several invariants, so any failure counts.
      if (found) shortest = found;
      else from += size;
    }
  }
  return shortest;
}
