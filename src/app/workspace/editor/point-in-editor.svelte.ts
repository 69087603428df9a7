/** Lets the pointer and the cursor point at the editor's lines, and marks the lines that match. */
import type { Referent } from '../../state/referent.ts';
import { selection } from '../../state/selection.svelte.ts';
import { world } from '../../state/world.svelte.ts';
import { followPointer } from '../pointing/follow-pointer.ts';
import { lineReferents } from '../pointing/line-referents.ts';
import { matches } from '../pointing/matches.ts';
import '../pointing/pointed.css';
import { addTarget } from '../pointing/targets.ts';
import type { ManifestEditor } from './monaco.ts';

/** Real ms until the editor scrolls to a marked line. A pointer that only passes by moves nothing. */
const SCROLL_DELAY_MS = 400;

/** Must be called in an effect. Returns the function that ends it. */
export function pointInEditor({ code }: ManifestEditor, host: HTMLElement): () => void {
  let known = { version: '', lines: new Map<number, Referent>() };
  function referents(): ReadonlyMap<number, Referent> {
    const version = [
      code.getModel()?.id,
      code.getModel()?.getVersionId(),
      world.model.drawnVersion,
    ].join();
    if (version !== known.version)
      known = { version, lines: lineReferents(code.getValue(), world.model) };
    return known.lines;
  }
  const linesOf = (pointed: Referent): number[] =>
    [...referents()].flatMap(([line, referent]) => (matches(pointed, referent) ? line : []));

  const decorations = code.createDecorationsCollection();
  $effect(() => {
    const { pointed } = selection;
    // The cursor shows its own line.
    const lines = pointed && !selection.isPointedFrom(code) ? linesOf(pointed) : [];
    decorations.set(
      lines.map((line) => ({
        range: { startLineNumber: line, startColumn: 1, endLineNumber: line, endColumn: 1 },
        options: {
          isWholeLine: true,
          className: 'pointed-line',
          marginClassName: 'pointed-margin',
        },
      })),
    );
    const [first] = lines;
    if (first === undefined || pointed?.key !== undefined) return undefined;
    const isInView = (line: number): boolean =>
      code
        .getVisibleRanges()
        .some((range) => range.startLineNumber <= line && line <= range.endLineNumber);
    if (selection.isPointedFrom(host) || lines.some(isInView)) return undefined;
    const timer = setTimeout(() => code.revealLine(first), SCROLL_DELAY_MS);
    return () => clearTimeout(timer);
  });

  // Monaco also reports events while Svelte updates the page, when no state may change.
  const point = (referent?: Referent, source: object = code): void =>
    queueMicrotask(() => selection.point(referent, source));
  const listeners = [
    code.onDidChangeCursorPosition(({ position }) => {
      if (code.hasTextFocus()) point(referents().get(position.lineNumber));
    }),
    code.onDidBlurEditorText(() => point()),
    code.onDidChangeModel(() => point()),
    code.onKeyDown(() => point(undefined, host)),
  ];
  const stops = [
    addTarget((pointed) => linesOf(pointed).length > 0),
    followPointer(host, ({ clientX, clientY, target, buttons }) => {
      if (buttons !== 0 || !(target as Element).closest('.view-line > span')) return undefined;
      return referents().get(
        code.getTargetAtClientPoint(clientX, clientY)?.position?.lineNumber ?? 0,
      );
    }),
  ];
  return () => {
    for (const listener of listeners) listener.dispose();
    for (const stop of stops) stop();
    decorations.clear();
    point();
  };
}
