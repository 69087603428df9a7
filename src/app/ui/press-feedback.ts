/**
 * Shows that a press is waiting for something: the control and the page get `data-busy` (theme.css).
 * A wait belongs to a press if it starts right after the press, or right after another of its waits.
 */

/** Real ms in which a new wait still belongs to the press. */
const FOLLOW_MS = 100;
/** A shorter wait is not shown. */
const DELAY_MS = 80;
const CONTROLS = 'button, a, select, summary, [role=tab], [role=menuitem]';

interface Press {
  readonly control: Element | null;
  /** Set until `FOLLOW_MS` have passed. Unlike a time, a timer allows for a busy main thread. */
  followTimer?: ReturnType<typeof setTimeout> | undefined;
}

let lastPress: Press | undefined;
/** The number of waits that each element shows. */
const waitCounts = new WeakMap<Element, number>();

function acceptWaits(press: Press): void {
  clearTimeout(press.followTimer);
  press.followTimer = setTimeout(() => (press.followTimer = undefined), FOLLOW_MS);
}

function countWait({ control }: Press, change: 1 | -1): void {
  for (const element of [document.body, control]) {
    if (element === null) continue;
    const count = (waitCounts.get(element) ?? 0) + change;
    waitCounts.set(element, count);
    element.toggleAttribute('data-busy', count > 0);
  }
}

/** Shows the last press as busy until `work` has settled, if that press started it. Returns `work`. */
export function showWait<Result>(work: Promise<Result>): Promise<Result> {
  const press = lastPress;
  if (press?.followTimer === undefined) return work;
  let isShown = false;
  const timer = setTimeout(() => {
    isShown = true;
    countWait(press, 1);
  }, DELAY_MS);
  const finish = (): void => {
    clearTimeout(timer);
    acceptWaits(press);
    // The delay bridges the gap to the press's next wait.
    if (isShown) setTimeout(countWait, FOLLOW_MS, press, -1);
  };
  work.then(finish, finish);
  return work;
}

/** Starts to follow the user's presses, and the downloads of code that they cause. */
export function watchPresses(): void {
  for (const type of ['click', 'contextmenu', 'change', 'keydown', 'drop'])
    addEventListener(type, notePress, { capture: true });
  // The build adds a <link> for each file that an `import()` needs.
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes]))
      if (isCodeLink(node)) void showWait(untilLoaded(node));
  }).observe(document.head, { childList: true });
}

function notePress({ type, target }: Event): void {
  // A shortcut has nothing to do with the focused control. Enter and Space also cause a click.
  const hasControl = type !== 'keydown' && target instanceof Element;
  lastPress = { control: hasControl ? target.closest(CONTROLS) : null };
  acceptWaits(lastPress);
}

const isCodeLink = (node: Node): boolean =>
  node instanceof HTMLLinkElement &&
  /^(modulepreload|stylesheet)$/.test(node.rel) &&
  node.relList.supports(node.rel);

const untilLoaded = (link: Node): Promise<unknown> =>
  new Promise((resolve) => {
    link.addEventListener('load', resolve);
    link.addEventListener('error', resolve);
  });
