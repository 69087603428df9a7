/**
 * Parses the ListOptions of a list or watch: labelSelector, fieldSelector, resourceVersion and so
 * on. Follows apimachinery pkg/apis/meta/internalversion/validation.
 */
import { fieldSelectorProblem, parseFieldSelector } from '../../api/field-selectors.ts';
import type { FieldSelector } from '../../api/field-selectors.ts';
import { type FieldError, forbidden, notSupported } from '../../api/field.ts';
import type { ApiObject } from '../../api/object.ts';
import { ParseError } from '../../lib/parse-error.ts';
import { type Requirement, parseSelector } from '../../api/selectors.ts';
import { StatusError, badRequest, invalidObject } from '../../api/status.ts';
import type { ServerOptions } from './options.ts';
import { type RequestContext, intParam, param } from './request-context.ts';
import { isTrue } from './paths.ts';
import type { Resource } from './resource.ts';
import type { WatchFilter } from './watchers.ts';
import { strconvError } from '../../lib/go/strconv.ts';

/** Returns the filter of a list or watch request. Throws a BadRequest for an invalid selector. */
export function parseFilter(context: RequestContext, resource: Resource): WatchFilter {
  return {
    namespace: context.route.namespace,
    labels: labelsOf(param(context, 'labelSelector')),
    fields: fieldsOf(param(context, 'fieldSelector'), resource, context.route.name),
  };
}

function labelsOf(text: string): readonly Requirement[] | undefined {
  if (text === '') return undefined;
  try {
    return parseSelector(text);
  } catch (problem) {
    if (!(problem instanceof ParseError)) throw problem;
    throw new StatusError(badRequest(problem.message));
  }
}

const emptyObject = {
  apiVersion: '',
  kind: '',
  metadata: { name: '' },
} as unknown as ApiObject;

function fieldsOf(text: string, { kind }: Resource, name: string): FieldSelector | undefined {
  const terms: FieldSelector =
    name === '' ? [] : [{ field: 'metadata.name', isEqual: true, value: name }];
  if (text === '') return name === '' ? undefined : terms;
  try {
    const selector = parseFieldSelector(text);
    const known =
      kind.selectableFields === undefined
        ? undefined
        : Object.keys(kind.selectableFields(emptyObject));
    const problem = fieldSelectorProblem(selector, known);
    if (problem !== undefined) throw new StatusError(badRequest(problem));
    const names = kind.storedAs?.fields;
    if (names === undefined) return [...terms, ...selector];
    const stored = selector.map((term) => ({ ...term, field: names[term.field] ?? term.field }));
    return [...terms, ...stored];
  } catch (problem) {
    if (!(problem instanceof ParseError)) throw problem;
    throw new StatusError(badRequest(problem.message));
  }
}

export interface ResourceVersionOptions {
  /** `''`, `0` or a revision. */
  readonly resourceVersion: string;
  readonly match: '' | 'NotOlderThan' | 'Exact';
}

const matches = ['Exact', 'NotOlderThan'];

/** Returns resourceVersion and resourceVersionMatch, validated as upstream does. */
export function versionsOf(context: RequestContext, isWatch: boolean): ResourceVersionOptions {
  for (const name of ['limit', 'timeoutSeconds']) intParam(context, name);
  const resourceVersion = param(context, 'resourceVersion');
  const match = param(context, 'resourceVersionMatch');
  const errors = isWatch
    ? watchErrors(match, param(context, 'sendInitialEvents') !== '', context.server.options)
    : listErrors(match, resourceVersion, param(context, 'continue'));
  if (errors.length > 0) {
    const kind = { group: 'meta.k8s.io', kind: 'ListOptions' };
    throw new StatusError(invalidObject(kind, '', errors));
  }
  checkVersion(resourceVersion);
  return { resourceVersion, match: match as ResourceVersionOptions['match'] };
}

const matchField = 'resourceVersionMatch';

function listErrors(match: string, resourceVersion: string, from: string): FieldError[] {
  if (match === '') return [];
  const errors: FieldError[] = [];
  const refuse = (detail: string) => errors.push(forbidden(matchField, detail));
  if (resourceVersion === '') {
    refuse('resourceVersionMatch is forbidden unless resourceVersion is provided');
  }
  if (from !== '') refuse('resourceVersionMatch is forbidden when continue is provided');
  if (!matches.includes(match)) errors.push(notSupported(matchField, match, [...matches, '']));
  if (match === 'Exact' && resourceVersion === '0') {
    refuse('resourceVersionMatch "exact" is forbidden for resourceVersion "0"');
  }
  return errors;
}

function watchErrors(
  match: string,
  isSent: boolean,
  { hasWatchList }: ServerOptions,
): FieldError[] {
  const newest = 'NotOlderThan';
  const errors: FieldError[] = [];
  const refuse = (detail: string) => errors.push(forbidden(matchField, detail));
  if (isSent && match !== newest) {
    refuse(`sendInitialEvents requires setting resourceVersionMatch to ${newest}`);
  }
  if (isSent && !hasWatchList) {
    const detail =
      'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled';
    errors.push(forbidden('sendInitialEvents', detail));
  }
  if (match === '') return errors;
  if (!isSent) {
    refuse('resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided');
  }
  if (match !== newest) errors.push(notSupported(matchField, match, [newest]));
  return errors;
}

/** Throws if a resourceVersion is not a number. */
export function checkVersion(text: string): void {
  if (text === '' || /^\d+$/.test(text)) return;
  const detail = strconvError('ParseUint', text);
  throw new StatusError(
    badRequest(
      `Invalid value: ${JSON.stringify(text)}: ${detail}`.replace(
        'Invalid',
        'resourceVersion: Invalid',
      ),
    ),
  );
}

export const wantsInitialEvents = (context: RequestContext): boolean =>
  isTrue(context.request.query?.['sendInitialEvents']);
