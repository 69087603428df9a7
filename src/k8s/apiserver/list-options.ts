/**
 * Parses the ListOptions of a list or watch: labelSelector, fieldSelector, resourceVersion and so
 * on. The rules are those of apimachinery pkg/apis/meta/internalversion/validation.
 */
import { fieldSelectorProblem, parseFieldSelector } from '../../api/field-selectors.ts';
import type { FieldSelector } from '../../api/field-selectors.ts';
import { type FieldError, forbidden, notSupported } from '../../api/field.ts';
import type { ApiObject } from '../../api/object.ts';
import { ParseError } from '../../lib/parse-error.ts';
import { type Requirement, parseSelector } from '../../api/selectors.ts';
import { StatusError, badRequest, invalidObject } from '../../api/status.ts';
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

const matchField = 'resourceVersionMatch';

interface VersionQuery {
  readonly resourceVersion: string;
  readonly match: string;
  readonly continues: boolean;
  readonly hasInitialEvents: boolean;
}

interface VersionRules {
  /** The supported values of resourceVersionMatch. */
  readonly matches: readonly string[];
  /** The forbidden combinations of options. All that apply are reported. */
  readonly conflicts: readonly {
    readonly when: (query: VersionQuery, context: RequestContext) => boolean;
    readonly field?: string;
    readonly detail: string;
  }[];
}

const listRules: VersionRules = {
  matches: ['Exact', 'NotOlderThan', ''],
  conflicts: [
    {
      when: ({ match, resourceVersion }) => match !== '' && resourceVersion === '',
      detail: 'resourceVersionMatch is forbidden unless resourceVersion is provided',
    },
    {
      when: ({ match, continues }) => match !== '' && continues,
      detail: 'resourceVersionMatch is forbidden when continue is provided',
    },
    {
      when: ({ match, resourceVersion }) => match === 'Exact' && resourceVersion === '0',
      detail: 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"',
    },
  ],
};

const watchRules: VersionRules = {
  matches: ['NotOlderThan'],
  conflicts: [
    {
      when: ({ match, hasInitialEvents }) => hasInitialEvents && match !== 'NotOlderThan',
      detail: 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan',
    },
    {
      when: ({ hasInitialEvents }, { server }) => hasInitialEvents && !server.options.hasWatchList,
      field: 'sendInitialEvents',
      detail:
        'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled',
    },
    {
      when: ({ match, hasInitialEvents }) => match !== '' && !hasInitialEvents,
      detail: 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided',
    },
  ],
};

/** Returns resourceVersion and resourceVersionMatch, validated as upstream does. */
export function versionsOf(context: RequestContext, isWatch: boolean): ResourceVersionOptions {
  intParam(context, 'limit');
  intParam(context, 'timeoutSeconds');
  const resourceVersion = param(context, 'resourceVersion');
  const match = param(context, matchField);
  const query = {
    resourceVersion,
    match,
    continues: param(context, 'continue') !== '',
    hasInitialEvents: param(context, 'sendInitialEvents') !== '',
  };
  const { matches, conflicts } = isWatch ? watchRules : listRules;
  const errors: FieldError[] = [];
  for (const { when, field = matchField, detail } of conflicts)
    if (when(query, context)) errors.push(forbidden(field, detail));
  if (match !== '' && !matches.includes(match))
    errors.push(notSupported(matchField, match, matches));
  if (errors.length > 0)
    throw new StatusError(invalidObject({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors));
  checkVersion(resourceVersion);
  return { resourceVersion, match: match as ResourceVersionOptions['match'] };
}

/** Throws if a resourceVersion is not a number. */
function checkVersion(text: string): void {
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
