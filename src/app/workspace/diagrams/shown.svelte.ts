import type { DiagramView } from '../../../worker/protocol.ts';

/** An open diagram. An audience window receives it from the presenter's page. */
export interface OpenDiagram {
  readonly view: DiagramView;
  readonly option: string | undefined;
  /** Whether it is from before the last seek. */
  readonly isStale?: boolean;
  readonly title?: string;
}

class ShownDiagram {
  current = $state.raw<OpenDiagram | undefined>();
  /** An enlarged statechart, which the audience sees instead. */
  enlarged = $state.raw<OpenDiagram | undefined>();
}

export const shownDiagram = new ShownDiagram();
