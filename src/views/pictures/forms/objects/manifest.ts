/** Reads a manifest on the laptop, and what became of the attempts to apply it. */
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import { yamlDocuments } from '../../../../lesson/goals/functions/text.ts';
import { isSameImageOrQuantity } from '../../../../lesson/goals/meaning.ts';
import { isObject, type JsonObject } from '../../../../lib/json.ts';
import type { Phrase } from '../../../../lib/picture/phrase.ts';
import type { Moment } from '../../../../lib/picture/picture.ts';
import { say } from '../../../../lib/picture/words/objects.ts';
import type { UserAction } from '../../../observer/user-actions.ts';
import { readFileAt } from '../../../queries/console-queries.ts';
import type { FormContext } from '../../form.ts';
import type { Card } from './cards.ts';
import { type FieldValue, readFields } from './field-values.ts';

export interface Refusal extends Moment {
  readonly id: 'unreadable' | 'refused';
  readonly cause: Phrase;
  /** The path of the field that the error names. */
  readonly field?: string | undefined;
}

export interface Manifest {
  readonly file: string;
  readonly isInvalid: boolean;
  /** The fields of one document: the first whose object is drawn, or else the first. */
  readonly fields: readonly (FieldValue & { readonly differs: boolean })[];
  readonly otherDocuments: number;
  readonly card: Card | undefined;
  /** The last refusal of each kind. */
  readonly refusals: readonly Refusal[];
  /** The result of the last attempt, if there was one. */
  readonly outcome: Refusal['id'] | 'accepted' | undefined;
}

/** A longer file, such as an add-on's, takes too long to parse for each frame. */
const maxLength = 20_000;

const fileAppliedBy = ({ text }: UserAction): string | undefined =>
  text.includes('--dry-run')
    ? undefined
    : /\b(?:apply|create|replace)\b[^;|&]* (?:-f|--filename)[ =]*(?:[.~]\/)?([\w./-]+)/.exec(
        text,
      )?.[1];

export function readManifest(cards: readonly Card[], context: FormContext): Manifest | undefined {
  const file = chooseFile(context);
  const text = file && readFileAt(context.world, file);
  if (file === undefined || text === undefined || text.length > maxLength) return undefined;
  const documents = yamlDocuments(text).filter(isObject);
  const cardOf = ({ kind, metadata }: JsonObject): Card | undefined =>
    cards.find(
      ({ object, deletedAt }) =>
        deletedAt === undefined &&
        object.kind === kind &&
        isObject(metadata) &&
        metadata['name'] === object.metadata.name &&
        [undefined, object.metadata.namespace].some((each) => each === metadata['namespace']),
    );
  const document = documents.find(cardOf) ?? documents[0] ?? {};
  const card = cardOf(document);
  const paths = ['.kind', 'metadata.name', ...context.fields];
  const live = card && !context.hidesCauses ? readFields(card.object, paths) : undefined;
  const all = attemptsAt(file, context);
  // Errors that are fixed stay only where the checks are the subject.
  const attempts = context.fields.has('checks') ? all : all.slice(-1);
  return {
    file,
    isInvalid: documents.length === 0 && /^\s*[^#\s]/m.test(text) && !context.hidesCauses,
    fields: readFields(document, paths).map((field) => ({
      ...field,
      differs: field.type !== 'secret' && live?.some((each) => isSame(field, each)) === false,
    })),
    otherDocuments: documents.length - 1,
    card,
    refusals: [
      ...new Map(attempts.flatMap((each) => (each ? [[each.id, each] as const] : []))).values(),
    ],
    outcome: attempts.length === 0 ? undefined : (attempts.at(-1)?.id ?? 'accepted'),
  };
}

const isSame = ({ id, keys, value }: FieldValue, other: FieldValue): boolean =>
  id === other.id &&
  (value === other.value ||
    isSameImageOrQuantity(value, other.value, String(keys.at(-1)), String(keys.at(-2))));

/** Returns the step's file, unless it is about other objects; or else the one that last wrote an object. */
function chooseFile({ world, observer, objects }: FormContext): string | undefined {
  const { lesson } = world;
  const open = lesson?.lesson.steps.find(({ id }) => id === lesson.view.step)?.open;
  const text = (open && readFileAt(world, open)) ?? '';
  if (
    objects.length === 0 ||
    objects.some(({ kind, metadata }) => text.includes(kind) && text.includes(metadata.name))
  )
    return open;
  const action = observer.actions
    .since(0)
    .findLast(
      (each) =>
        fileAppliedBy(each) && objects.some(({ metadata }) => each.written.includes(metadata.uid)),
    );
  return action && fileAppliedBy(action);
}

/** Returns the refusal of each attempt that has ended, or undefined for one that succeeded. */
function attemptsAt(file: string, context: FormContext): (Refusal | undefined)[] {
  const { observer, changes } = context;
  const lines = observer.actions.since(changes.start).filter(({ type }) => type === 'line');
  return lines.flatMap((action, index): (Refusal | undefined)[] => {
    if (fileAppliedBy(action) !== file || action.state === 'running') return [];
    if (action.state === 'done') return [undefined];
    const { at } = action;
    const later = lines.slice(index + 1);
    const report = observer.history.apiReports
      .filter((entry) => entry.at >= at && entry.at < (later[0]?.at ?? Infinity))
      .map(({ record }) => record as unknown as ApiReport)
      // kubectl first asks whether the object exists.
      .find(
        ({ agent, status, attributes }) =>
          agent.startsWith('kubectl') &&
          status >= 400 &&
          !(status === 404 && attributes.verb === 'get'),
      );
    return report
      ? [{ id: 'refused', at, sentence: say('refused', file), ...serverError(report) }]
      : [
          {
            id: 'unreadable',
            at,
            sentence: say('unreadable', file),
            ...clientError(outputOf(action, later, context)),
          },
        ];
  });
}

function serverError({ body, status }: ApiReport): Pick<Refusal, 'cause' | 'field'> {
  const { message = '', reason = String(status) } = (isObject(body) ? body : {}) as {
    message?: string;
    reason?: string;
  };
  const unknown = /unknown field \\?"([^"\\]+)/.exec(message)?.[1];
  if (unknown !== undefined) return { cause: say('unknownField'), field: unknown };
  const field = (
    /struct field \w*\.(\S+)/.exec(message) ?? /is invalid: \[?([^:\s]+):/.exec(message)
  )?.[1];
  return { cause: field === undefined ? reason : say('invalidValue'), field };
}

function clientError(output: string): Pick<Refusal, 'cause' | 'field'> {
  if (output.includes('no matches for kind'))
    return { cause: say('invalidValue'), field: 'kind, apiVersion' };
  const line = /yaml: line (\d+)/.exec(output)?.[1];
  return { cause: line === undefined ? say('error') : say('errorInLine', line) };
}

/** Returns what a line printed: the terminal's text between its echo and that of the next line. */
function outputOf(
  action: UserAction,
  later: readonly UserAction[],
  { observer }: FormContext,
): string {
  let { text = '' } = observer.terminals.find(action.terminal ?? '') ?? {};
  for (const each of later.toReversed())
    if (each.terminal === action.terminal) text = text.slice(0, text.lastIndexOf(each.text));
  return text.slice(text.lastIndexOf(action.text));
}
