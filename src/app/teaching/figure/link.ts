/** A figure's stored form: `?figure#figure=`, and then its JSON, packed as in a share link. */
import { isObject } from '../../../lib/json.ts';
import type { DetachedSubject, Pace, SessionFile } from '../../../worker/protocol.ts';
import { checkSession, isRefusal } from '../../session/check.ts';
import { LINK_MAX, packText, unpackText, withoutEnd } from '../../session/share.ts';
import { parseJson } from '../../storage/stored-value.ts';

const MARK = '#figure=';
const VERSION = 1;
export const MAX_BUTTONS = 3;
export const MAX_LABEL_LENGTH = 40;
const MAX_SPEED = 1_000;

export interface FigureButton {
  readonly label: string;
  /** One line: a command, or a fault as lessons write it. It may have lookups (`lookups.ts`). */
  readonly action: string;
}

export interface FigureDiagram {
  /** A kind of diagram, or `close-up`, whose option is its form. */
  readonly kind: string;
  /** The result of `subjectOfKey`. */
  readonly subject: string;
  readonly option?: string | undefined;
  /** The close-up of a lesson's step has this in place of `subject`. */
  readonly step?: DetachedSubject | undefined;
}

export interface Figure {
  /** The figure starts at this session's end. */
  readonly session: SessionFile;
  readonly view: 'nodes' | 'application' | FigureDiagram;
  /** The unfolded parts of the node view. */
  readonly expanded: readonly string[];
  readonly pace: Pace;
  readonly buttons: readonly FigureButton[];
}

export type LinkProblem = 'damaged' | 'newer' | 'tooManyButtons';

/** Returns a session's shown branch up to the shown time, without its lesson. */
export function sessionAsShown(whole: SessionFile): SessionFile {
  const { at, branches: _branches, lesson: _lesson, ...session } = whole;
  if (at === undefined) return session;
  // The record belongs to the old end, but its choices still apply.
  const { record: savedState, ...rest } = session;
  const book = savedState ? { ...session.book, ...savedState.book } : session.book;
  const inputs = session.inputs.filter((input) => input.at <= at);
  return { ...rest, inputs, until: at, ...(book && { book }) };
}

/** Returns undefined if the figure is too long for a link. */
export function figureFragment(figure: Figure): string | undefined {
  for (const session of [figure.session, withoutEnd(figure.session)]) {
    const fragment = MARK + packText(JSON.stringify({ version: VERSION, ...figure, session }));
    if (fragment.length <= LINK_MAX) return fragment;
  }
  return undefined;
}

export function parseFigure(fragment: string): Figure | LinkProblem {
  if (!fragment.startsWith(MARK)) return 'damaged';
  const letters = fragment.slice(MARK.length);
  const text = unpackText(letters);
  if (typeof text !== 'string') return /^[2-9]/.test(letters) ? 'newer' : 'damaged';
  const json = parseJson(text);
  if (!isObject(json)) return 'damaged';
  const { version, view, expanded, pace, buttons } = json as Record<string, unknown>;
  if (version !== VERSION)
    return typeof version === 'number' && version > VERSION ? 'newer' : 'damaged';
  const session = checkSession(json['session']);
  if (isRefusal(session)) return session.error === 'other-version' ? 'newer' : 'damaged';
  if (!isView(view) || !isPace(pace) || !isListOf(expanded, isText) || !isListOf(buttons, isButton))
    return 'damaged';
  if (buttons.length > MAX_BUTTONS) return 'tooManyButtons';
  return { session, view: withPresentKind(view), expanded, pace, buttons };
}

/** The forms that draw what these diagrams of earlier releases did. */
const formOfDiagram: ReadonlyMap<string, string> = new Map([
  ['probes', 'lanes'],
  ['autoscaler', 'lanes'],
]);

function withPresentKind(view: Figure['view']): Figure['view'] {
  if (typeof view === 'string' || !formOfDiagram.has(view.kind)) return view;
  return { kind: 'close-up', subject: view.subject, option: formOfDiagram.get(view.kind) };
}

const isText = (value: unknown): value is string => typeof value === 'string';

const isListOf = <Item>(value: unknown, isItem: (item: unknown) => item is Item): value is Item[] =>
  Array.isArray(value) && value.every(isItem);

const isPace = (value: unknown): value is Pace =>
  value === 'explain' || (typeof value === 'number' && value > 0 && value <= MAX_SPEED);

const isComparedValue = (value: unknown): boolean =>
  isObject(value) &&
  isText(value['of']) &&
  Object.values(value).every((each) => isText(each) || each === true);

const isComparison = (value: unknown): boolean =>
  isObject(value) &&
  isObject(value['names']) &&
  Object.values(value['names']).every(isText) &&
  Array.isArray(value['rows']) &&
  value['rows'].every((row) => Array.isArray(row) && row.every(isComparedValue));

const isStepSubject = (value: unknown): boolean =>
  isObject(value) &&
  isText(value['form']) &&
  (value['comparison'] === undefined || isComparison(value['comparison'])) &&
  ['of', 'fields'].every((name) => isListOf(value[name], isText)) &&
  isListOf(value['files'] ?? [], isText) &&
  ['path', 'selector', 'user', 'cluster'].every(
    (name) => value[name] === undefined || isText(value[name]),
  );

const isView = (value: unknown): value is Figure['view'] =>
  isObject(value)
    ? [value['kind'], value['subject'], value['option'] ?? ''].every(isText) &&
      (value['step'] === undefined || isStepSubject(value['step']))
    : value === 'nodes' || value === 'application';

const isButton = (value: unknown): value is FigureButton =>
  isObject(value) &&
  isText(value['label']) &&
  isText(value['action']) &&
  /^[^\n\r]+$/.test(value['action']);

/** Returns the text on a button: its label, or else its action, shortened if it is long. */
export function buttonText({ label, action }: FigureButton): string {
  const letters = Array.from(label.trim() || action);
  return letters.length > MAX_LABEL_LENGTH
    ? `${letters.slice(0, MAX_LABEL_LENGTH - 1).join('')}…`
    : letters.join('');
}

/** Returns the HTML that shows a figure. In a narrow window the frame is higher, as the picture needs. */
export function iframeCode(link: string, title: string): string {
  const escape = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  const style = 'max-width:100%;height:clamp(360px,750px - 60vw,520px);border:0';
  return `<iframe title="${escape(title)}" width="640" height="360" style="${style}" loading="lazy" src="${escape(link)}"></iframe>`;
}
