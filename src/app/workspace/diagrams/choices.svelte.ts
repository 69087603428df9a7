import type { DiagramKind } from '../../../worker/protocol.ts';

/** The user's choices about diagrams. They last until the page is reloaded. */
export const choices = $state({
  preferred: undefined as DiagramKind | undefined,
  option: undefined as string | undefined,
  isText: false,
});
