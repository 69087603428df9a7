/** The workspace's state: which panes are open, and what the main pane shows. */
import { tick } from 'svelte';
import { innerHeight, innerWidth } from 'svelte/reactivity/window';
import type { LessonPane } from '../../../worker/protocol.ts';
import { currentStart } from '../../state/current-start.ts';
import { pageOptions } from '../../route/page-options.ts';
import { lifecycle, holdWhileScrubbing } from '../../state/lifecycle.svelte.ts';
import { selection } from '../../state/selection.svelte.ts';
import { settings } from '../../state/settings.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { shell } from '../console/console.svelte.ts';
import { shownDiagram } from '../diagrams/shown.svelte.ts';
import { claimFocus } from '../../ui/focus.ts';
import { otherFormatOf } from '../editor/format.ts';
import type { EditorRequest } from '../editor/request.ts';
import { guide } from '../guide.ts';
import { isNarrow } from '../../ui/breakpoints.ts';
import { chartState, hasChart, isChartFolded } from '../traffic/chart-state.svelte.ts';
import type { ChartSize } from './pane-sizes.ts';
import { layoutFor, type Pane, PANES } from './pane-areas.ts';
import { canStack, type PhoneTab } from './phone-layout.ts';
import { keyboard } from './keyboard.svelte.ts';

export type MainView = LessonPane | 'close-up' | 'events';

export const MAIN_VIEWS: readonly MainView[] = [
  'close-up',
  'nodes',
  'application',
  'browser',
  'events',
  'diagram',
];

const parseView = (name: string | null | undefined): MainView | undefined =>
  MAIN_VIEWS.find((view) => view === name?.toLowerCase());

const isClusterView = (view: MainView | undefined): view is 'nodes' | 'application' =>
  view === 'nodes' || view === 'application';

/** The other starting points have add-ons, which would crowd the node view. */
const viewOfStart = (): MainView => ((currentStart() ?? 'web') === 'web' ? 'nodes' : 'application');

class Panes {
  isPresenting = $state(false);
  isEditorOpen = $state(false);
  /** Waits here until the editor has loaded. */
  editorRequest = $state.raw<EditorRequest | undefined>();
  /** The file for which the editor was last opened. */
  openedPath = $state<string | undefined>();
  mayEditorTakeFocus = (): boolean => false;
  #phoneTab = $state<PhoneTab>('panel');
  #isOutputAbove = $state(false);
  /** The view of `?view=`. It holds until the user chooses another, or goes on to another step. */
  #linked = $state(parseView(pageOptions.view));
  /** A view that an action opened for the moment, such as the browser for an address. */
  #opened = $state<MainView | undefined>();
  #followed: { task: string | undefined; hasBegun: boolean } | undefined;

  readonly #step = $derived.by(holdWhileScrubbing(() => guide.current.step));
  /** Names the task's step. It is empty in the sandbox. */
  readonly step = $derived(this.#step?.key ?? '');
  readonly hasPanel = $derived(!settings.isReaderFolded && !this.isPresenting);

  readonly main = $derived.by((): MainView => {
    const { stepView, sandboxView } = settings;
    const chosen = stepView?.step === this.step ? parseView(stepView.view) : undefined;
    const usual = this.#step ? this.#step.view : (parseView(sandboxView) ?? viewOfStart());
    const views = [this.#opened, this.#linked, chosen, usual];
    return views.find((view) => view && (view !== 'diagram' || this.hasDiagram)) ?? 'nodes';
  });

  readonly #chart = $derived.by(
    holdWhileScrubbing((): ChartSize | undefined => {
      if (!hasChart()) return undefined;
      const { hasDetails, consoleStep } = chartState;
      if (isChartFolded() && !hasDetails) return 'folded';
      // A failed request's card lies on the console.
      if (consoleStep === this.step || guide.current.shownRequest) return 'shared';
      return hasDetails || (shell.terminals.length === 1 && !settings.maximisedPane)
        ? 'large'
        : 'shared';
    }),
  );

  readonly #wishes = $derived({
    chart: this.#chart,
    hasPanel: this.hasPanel,
    hasEditor: this.isEditorOpen,
    hasInspector: selection.selected !== undefined,
    isTerminalEditing: shell.active.file !== undefined,
    isEditingCode: otherFormatOf(this.openedPath ?? '') === 'javascript',
    isDemo: lifecycle.isDemo,
    hasTask: guide.current.task !== undefined,
    maximised: PANES.find((pane) => pane === settings.maximisedPane),
    shares: settings.paneShares,
    phone: isNarrow()
      ? { tab: this.#phoneTab, isOutputAbove: this.#isOutputAbove, keyboard: keyboard.current }
      : undefined,
  });
  readonly layout = $derived(
    layoutFor({ width: innerWidth.current ?? 0, height: innerHeight.current ?? 0 }, this.#wishes),
  );

  get hasStepDiagram(): boolean {
    return this.#step?.hasDiagram === true;
  }

  get hasDiagram(): boolean {
    return this.hasStepDiagram || shownDiagram.current !== undefined;
  }

  /** Whether a phone has the console below the task, unless a pane is maximised. */
  get canStack(): boolean {
    return canStack(innerHeight.current ?? 0, this.#wishes);
  }

  get maximised(): Pane | undefined {
    const { maximised } = this.#wishes;
    return this.layout.areas.main === maximised ? maximised : undefined;
  }

  set maximised(pane: Pane | undefined) {
    settings.maximisedPane = pane;
  }

  /** Returns the grid area that shows a pane, or undefined if the pane is hidden. */
  areaOf(pane: Pane): Pane | undefined {
    return PANES.find((area) => this.layout.areas[area] === pane);
  }

  isShown(pane: Pane): boolean {
    return this.areaOf(pane) !== undefined;
  }

  /** Maximises a pane, or restores the layout if any pane is maximised. */
  toggleMaximised(pane: Pane): void {
    settings.maximisedPane = this.maximised === undefined ? pane : undefined;
  }

  /** Makes an open pane visible, and closes as little as possible for it. */
  reveal(pane: Pane): void {
    if (!this.isShown(pane)) settings.maximisedPane = undefined;
    if (pane === 'main') {
      this.#isOutputAbove = false;
      if (!this.isShown(pane)) this.closeEditor();
    } else if (pane === 'editor') {
      if (!this.isShown(pane)) selection.select(undefined);
    } else {
      this.#phoneTab = pane;
      if (isNarrow()) chartState.hasDetails = false;
      if (pane === 'console') this.#isOutputAbove = false;
    }
  }

  /** Shows a view until the next step, or the next change of the cluster by a button. */
  show(view: MainView): void {
    this.#opened = view;
    this.reveal('main');
  }

  /** Shows the view that the user chose, and remembers it for this step or for the sandbox. */
  choose(view: MainView): void {
    this.#linked = this.#opened = undefined;
    const isForSelection = view === 'diagram' && !this.hasStepDiagram;
    if (guide.current.step && !isForSelection) settings.stepView = { step: this.step, view };
    else if (isClusterView(view)) settings.sandboxView = view;
    else this.#opened = view;
    this.reveal('main');
  }

  /** Returns to the view that shows the effect of a change. */
  showEffect(): void {
    if (this.#opened !== 'diagram') this.#opened = undefined;
    if (this.maximised !== 'console') this.reveal('main');
  }

  /** Called when nothing has a diagram any more, so that the next one does not open by itself. */
  closeDiagram(): void {
    if (this.#opened === 'diagram') this.#opened = undefined;
  }

  /** Shows the console's output. On a phone, the lesson stays in view below it. */
  showOutput(): void {
    if (!this.isShown('console')) settings.maximisedPane = undefined;
    if (this.isShown('console')) return;
    this.#isOutputAbove = true;
    this.closeEditor();
  }

  /** Gives the console its room back from the chart, until the next step. */
  claimConsole(): void {
    chartState.consoleStep = this.step;
  }

  focusConsole(): void {
    this.reveal('console');
    void tick().then(() => shell.view?.focus());
  }

  openAddress(url: string): void {
    this.show('browser');
    void world.act({ type: 'visit', url });
  }

  openEditor(asked: EditorRequest): void {
    if (asked.takesFocus) this.mayEditorTakeFocus = claimFocus();
    const isSameFile = asked.path === undefined || asked.path === this.editorRequest?.path;
    this.editorRequest = isSameFile ? { ...this.editorRequest, ...asked } : asked;
    if (asked.staysHidden === true) return;
    this.openedPath = asked.path ?? this.openedPath;
    this.isEditorOpen = true;
    this.reveal('editor');
  }

  /** A file that a program waits for stays open. */
  closeEditor(): void {
    if (world.openFiles.length === 0) this.isEditorOpen = false;
  }

  /** Forgets what was opened for the previous step. Another task starts with all its panes. */
  followTask(): void {
    if (!lifecycle.hasStarted) return;
    const before = this.#followed;
    this.#followed = { task: guide.current.task, hasBegun: this.#step?.hasBegun === true };
    if (before === undefined) return;
    if (before.task !== guide.current.task) {
      chartState.hasDetails = false;
      settings.maximisedPane = undefined;
      this.closeEditor();
    } else if (!before.hasBegun) return;
    this.#linked = this.#opened = undefined;
    selection.select(undefined);
    this.#isOutputAbove = false;
    this.#phoneTab = 'panel';
  }
}

export const panes = new Panes();
