/**
 * Field selectors: `status.phase=Running,spec.nodeName!=a`. Each kind defines its selectable
 * fields. The rules are those of apimachinery pkg/fields/selector.go.
 */
import { goQuote } from '../lib/go/text.ts';
import { ParseError } from '../lib/parse-error.ts';

export interface FieldTerm {
  readonly field: string;
  readonly isEqual: boolean;
  readonly value: string;
}

/** All terms must hold. */
export type FieldSelector = readonly FieldTerm[];

/** Parses a field selector. Throws a ParseError with upstream's message. */
export function parseFieldSelector(text: string): FieldSelector {
  const terms = text.match(/(?:[^\\,]+|\\.?)+/gs) ?? [];
  return terms.sort().map((term) => {
    const [, field = '', operator, value = ''] = /^(.*?)(!=|==?)(.*)/s.exec(term) ?? [];
    if (operator === undefined)
      throw new ParseError(`invalid selector: '${text}'; can't understand '${term}'`);
    return { field, isEqual: operator !== '!=', value: value.replace(/\\.?|[,=]/gs, readEscape) };
  });
}

/** Returns the character that an escape sequence stands for. Throws for other special text. */
function readEscape(text: string): string {
  if (/^\\[\\,=]/.test(text)) return text.slice(1);
  const problem = text.startsWith('\\')
    ? `invalid escape sequence: ${text}`
    : `unescaped character in value: ${text.charCodeAt(0)}`;
  throw new ParseError(`invalid field selector: ${problem}`);
}

/** Whether fields satisfy the selector. A missing field counts as empty. */
export const matchesFields = (
  selector: FieldSelector,
  fields: Readonly<Record<string, string>>,
): boolean =>
  selector.every(({ field, isEqual, value }) => ((fields[field] ?? '') === value) === isEqual);

/** Returns the value that the selector requires for `field`: `x` for `metadata.name=x`. */
export const exactValue = (selector: FieldSelector, field: string): string | undefined =>
  selector.find((term) => term.isEqual && term.field === field)?.value;

const metadataFields = ['metadata.name', 'metadata.namespace'];

/**
 * Returns the BadRequest message if the selector uses an unsupported field. `known` lists the
 * kind's own selectable fields, and is undefined if it has none.
 */
export function fieldSelectorProblem(
  selector: FieldSelector,
  known: readonly string[] | undefined,
): string | undefined {
  const unsupported = selector.find(
    ({ field }) => !metadataFields.includes(field) && known?.includes(field) !== true,
  );
  if (unsupported === undefined) return undefined;
  return known === undefined
    ? `${goQuote(unsupported.field)} is not a known field selector: ` +
        'only "metadata.name", "metadata.namespace"'
    : `field label not supported: ${unsupported.field}`;
}
