/** A user of one page: how they click and wait, and the work that they expect to find again. */
import { availableParallelism, loadavg } from 'node:os';
import type { Browser, Locator, Page, ViewportSize } from '@playwright/test';
import { advance, collectErrors, consoleText, holdClock, showAllControls } from '../page.ts';
import { names } from './names.ts';
import { holdClockFromStart, readWorld, waitForTurn } from './world.ts';

export class InvariantError extends Error {
  readonly invariant: string;

  constructor(invariant: string, detail: string) {
    super(detail);
    this.invariant = invariant;
  }
}

/** Returns true if it is met. Otherwise it may return a text that says what is wrong. */
type Condition = () => Promise<boolean | string>;

/** Unsaved text in an editor that a command has opened. */
interface UnsavedText {
  readonly terminal: number;
  readonly word: string;
  /** The command's input in the session, as JSON. */
  readonly input: string;
  readonly typedAt: number;
  /** A command that prints the saved text. */
  readonly print: string;
}

/** A condition has failed after so many turns and so many ms. Both take longer on a busy computer. */
const patience = { turns: 40, ms: 6_000 };
const slowdown = (): number => Math.max(1, (loadavg()[0] ?? 0) / availableParallelism());

export class User {
  readonly page: Page;
  readonly errors: readonly string[];
  halfLine: { readonly terminal: number; readonly word: string } | undefined;
  draft: { readonly sessionKey: string | null; readonly word: string } | undefined;
  unsaved: readonly UnsavedText[] = [];
  /** The commands that were run, by lesson. The sandbox has no id. */
  readonly commands = new Map<string | undefined, readonly string[]>();
  readonly solvedSteps = new Set<string>();
  #wordCount = 0;

  constructor(page: Page) {
    this.page = page;
    this.errors = collectErrors(page);
    // The browser asks before it leaves unsaved text.
    page.on('dialog', (dialog) => void dialog.accept());
  }

  /** Returns a user with empty storage. */
  static async create(browser: Browser, viewport: ViewportSize | null): Promise<User> {
    const context = await browser.newContext({ viewport });
    await showAllControls(context);
    await holdClockFromStart(context);
    return new User(await context.newPage());
  }

  async open(address: string): Promise<void> {
    await this.page.goto(address);
    await this.settle();
  }

  /** Returns a word that has not been typed yet. */
  newWord(): string {
    return `w${++this.#wordCount}x`;
  }

  /** Waits for a condition, and checks it after each turn of the page and its worker. */
  async until(invariant: string, condition: Condition): Promise<void> {
    const start = Date.now();
    for (let turns = 0; ; turns++) {
      const result = await condition();
      if (this.errors.length > 0) throw new InvariantError('no page error', this.errors.join('\n'));
      if (result === true) return;
      if (turns > patience.turns && Date.now() - start > patience.ms * slowdown())
        throw new InvariantError(invariant, result || '');
      await waitForTurn(this.page);
    }
  }

  /** Advances simulated time until a condition is met. */
  async playUntil(invariant: string, condition: Condition): Promise<void> {
    await this.until(invariant, async () => {
      await advance(this.page, 1_000);
      await waitForTurn(this.page);
      return condition();
    });
  }

  async see(invariant: string, locator: Locator): Promise<void> {
    await this.until(invariant, async () => (await isShown(locator)) || `missing: ${locator}`);
  }

  /** Waits until the simulation is at the time that is shown, and the console has drawn it. */
  async settle(): Promise<void> {
    await holdClock(this.page);
    let last: string | undefined;
    await this.until('the console comes to rest', async () => {
      const before = last;
      last = await consoleText(this.page);
      return last === before;
    });
  }

  button(name: RegExp): Locator {
    return this.page.getByRole('button', { name });
  }

  /** Finds the buttons, tabs and menu items with this name. */
  choice(name: RegExp): Locator {
    return (['tab', 'menuitem', 'menuitemradio'] as const).reduce(
      (found, role) => found.or(this.page.getByRole(role, { name })),
      this.button(name),
    );
  }

  async click(control: Locator): Promise<void> {
    await this.see('a control is offered', control);
    await control.first().click({ timeout: 15_000 * slowdown() });
  }

  /** Whether the page shows the first screen's demo, which has no undo, narration or chart. */
  async isInDemo(): Promise<boolean> {
    return (await this.page.locator('.welcome.with-demo').count()) > 0;
  }

  /** Shows a pane that a phone may hide. */
  async showPane(pane: 'console' | 'inspector' | 'reader'): Promise<void> {
    const name = names.page((m) => m[pane]);
    if ((this.page.viewportSize()?.width ?? 0) > 500) return;
    // A task shares the screen with its console, which has its other buttons only while maximised.
    const isStacked = pane !== 'inspector' && (await isShown(this.page.locator('.page.stacked')));
    const resize = this.page.locator('.console-pane .maximise');
    if (isStacked) await this.click(resize);
    else await this.click(this.choice(name));
    // A page that opens on a phone starts with the plain console.
    const plain = this.page.getByRole('button', {
      name: names.page((m) => m.plainText),
      pressed: true,
    });
    if (await isShown(plain)) await this.click(plain);
    if (isStacked) await this.click(pane === 'reader' ? this.choice(name) : resize);
  }

  /** Does something that enters an input, and waits until the session has it. */
  async enter(invariant: string, gesture: () => Promise<void>): Promise<void> {
    const readInputs = async (): Promise<string> => {
      const { session, playback } = await readWorld(this.page);
      return playback.branch + JSON.stringify(session.inputs);
    };
    const before = await readInputs();
    await gesture();
    await this.until(invariant, async () => (await readInputs()) !== before || 'no input arrived');
  }
}

export const isShown = (locator: Locator): Promise<boolean> =>
  locator.filter({ visible: true }).first().isVisible();
