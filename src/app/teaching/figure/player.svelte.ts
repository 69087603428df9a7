/** Plays a figure's world while it is in view, and keeps the result of the last press. */
import type { SessionFile, SessionProblem } from '../../../worker/protocol.ts';
import { toFragment } from '../../session/share.ts';
import { showSession } from '../../state/sessions/switch-session.ts';
import { startPage } from '../../state/start-page.ts';
import { world } from '../../state/world.svelte.ts';
import { setOutOfView } from '../../state/render-loop.ts';
import { ButtonError } from './button-error.ts';
import { ButtonRunner } from './button-runner.ts';
import { buttonText, type FigureButton } from './link.ts';
import { messages } from './messages.ts';

/** The world starts this far from the viewport. Browsers ignore the margin in a frame of another origin. */
const NEAR_MARGIN = '300px';

export class FigurePlayer {
  state = $state<'waiting' | 'opening' | 'open'>('waiting');
  refusal = $state.raw<SessionProblem>();
  isInView = $state(false);
  /** Whether the reader has paused it. */
  isPaused = $state(false);
  /** The last action, or its latest line of output. */
  line = $state('');
  /** Whether the last action was a fault, which has no output. */
  isAfterFault = $state(false);
  /** The simulated time of the last press, or of the start. */
  pressedAt = $state(0);
  failure = $state.raw<{ readonly title: string; readonly detail?: string }>();
  /** The share link's fragment for the session, up to the last press. */
  fragment = $state<string>();
  readonly #session: SessionFile;
  // `world.act` would send the input later than the export that follows a press.
  readonly #runner = new ButtonRunner(world.model, (input) => void world.director?.act(input));
  #lastPress: { readonly button: FigureButton } | undefined;

  constructor(session: SessionFile) {
    this.#session = session;
    this.fragment = toFragment(session);
    world.onAnyTerminal((text) => this.#runner.take(text));
  }

  /** Follows the visibility of the figure's element. Returns a function that stops this. */
  observe(element: Element): () => void {
    // Without a root, an observer uses the top window's viewport, whatever its origin is.
    const near = new IntersectionObserver(
      (entries) => {
        if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
        near.disconnect();
        void startPage().then(() => this.open());
      },
      { rootMargin: NEAR_MARGIN },
    );
    const visible = new IntersectionObserver((entries) => {
      this.isInView = entries.at(-1)?.isIntersecting === true;
      setOutOfView(!this.isInView);
    });
    for (const observer of [near, visible]) observer.observe(element);
    return () => [near, visible].forEach((observer) => observer.disconnect());
  }

  /** Opens the figure's start, also a second time. */
  async open(): Promise<void> {
    if (this.state === 'opening') return;
    const session = this.#session;
    this.state = 'opening';
    this.#runner.reset();
    this.isPaused = false;
    this.line = '';
    this.isAfterFault = false;
    this.failure = this.#lastPress = undefined;
    this.fragment = toFragment(session);
    this.pressedAt = session.until;
    this.refusal = await showSession({ session });
    if (this.refusal !== undefined) return;
    if ((await world.director?.differences())?.length) this.line = messages.current.differs;
    this.state = 'open';
  }

  async press(button: FigureButton): Promise<void> {
    const press = (this.#lastPress = { button });
    this.failure = undefined;
    this.isPaused = false;
    this.pressedAt = world.now;
    const ended = this.#runner.run(button.action, (line, isFault = false) => {
      if (press === this.#lastPress) [this.line, this.isAfterFault] = [line, isFault];
    });
    void this.#updateFragment();
    try {
      await ended;
    } catch (error) {
      if (!(error instanceof ButtonError)) throw error;
      this.fail(error, button);
    }
    await this.#updateFragment();
  }

  fail({ reason, message }: ButtonError, button = this.#lastPress?.button): void {
    if (button === undefined) return;
    const { failed, failures } = messages.current;
    this.line = '';
    this.failure = { title: failed(buttonText(button)), detail: failures[reason](message) };
  }

  async #updateFragment(): Promise<void> {
    const session = await world.director?.export(true);
    if (session && this.#lastPress) this.fragment = toFragment(session) ?? this.fragment;
  }
}
