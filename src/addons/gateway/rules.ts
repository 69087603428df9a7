/**
 * Validates the rules of an HTTPRoute, and resolves its backends. The conditions are those of
 * internal/controller/state/graph/httproute.go, backend_refs.go.
 */
import type { Service } from '../../api/types.gen.ts';
import { compilePattern } from '../../images/nginx/values.ts';
import type {
  BackendReference,
  HeaderModifier,
  Route,
  RouteFilter,
  RouteMatch,
  RouteRule,
} from './api/types.ts';
import {
  type ClusterObjects,
  type Condition,
  isCoreGroup,
  isPermitted,
  met,
  targetKey,
  unmet,
  unsupportedValue,
} from './references.ts';

export interface BackendNode {
  readonly weight: number;
  /** Undefined if the reference is invalid. */
  readonly target?: { readonly service: Service; readonly port: number };
}

export interface RuleNode {
  /** Empty if one is invalid. */
  readonly matches: readonly RouteMatch[];
  /** All of the rule's filters. If one is invalid, the rule has no filters and no backends. */
  readonly filters: RouteFilter;
  readonly backends: readonly BackendNode[];
}

export interface RouteNode {
  readonly source: Route;
  readonly rules: readonly RuleNode[];
  /** The conditions that are the same for all its parents. A later one replaces an earlier one. */
  readonly conditions: readonly Condition[];
}

/** Joins errors as Kubernetes' aggregate does. */
const joined = (errors: readonly string[]): string =>
  errors.length === 1 ? errors.join('') : `[${errors.join(', ')}]`;

export function buildRoute(cluster: ClusterObjects, source: Route): RouteNode {
  if (source.kind === 'GRPCRoute') {
    const refusal = unmet('Accepted', 'UnsupportedValue', 'Kubarium does not simulate GRPCRoute');
    return { source, rules: [], conditions: [refusal] };
  }
  const findings = (source.spec.rules ?? []).map((rule, i) =>
    examineRule(cluster, source, rule, `spec.rules[${i}]`),
  );
  const errors = findings.flatMap((one) => one.errors);
  const ignored = findings.flatMap((one) => one.ignored);
  const hasValidRule = findings.some((one) => one.errors.length === 0);
  const conditions = [
    met('Accepted', 'The route is accepted'),
    met('ResolvedRefs', 'All references are resolved'),
    ...findings.flatMap((one) => one.unresolved),
    ignored.length > 0 &&
      met(
        'Accepted',
        `The following unsupported parameters were ignored: ${joined(ignored)}`,
        'UnsupportedField',
      ),
    errors.length > 0 &&
      (hasValidRule
        ? met('PartiallyInvalid', `Dropped Rule(s): ${joined(errors)}`, 'UnsupportedValue')
        : unmet('Accepted', 'UnsupportedValue', `All rules are invalid: ${joined(errors)}`)),
  ].filter((condition) => condition !== false);
  return { source, rules: hasValidRule ? findings.map(({ node }) => node) : [], conditions };
}

/** The usable part of a rule, and its problems. */
interface RuleFindings {
  readonly node: RuleNode;
  readonly errors: readonly string[];
  readonly ignored: readonly string[];
  readonly unresolved: readonly Condition[];
}

const everyPath: readonly RouteMatch[] = [{ path: { type: 'PathPrefix', value: '/' } }];
const ignoredFields = Object.entries({ name: 'Name', timeouts: 'Timeouts' });
const unresolvedExtension = unmet(
  'ResolvedRefs',
  'InvalidFilter',
  'Kubarium does not simulate the filter ExtensionRef',
);

function examineRule(
  cluster: ClusterObjects,
  route: Route,
  rule: RouteRule,
  at: string,
): RuleFindings {
  const { filters = [], backendRefs = [] } = rule;
  const matches = rule.matches.length > 0 ? rule.matches : everyPath;
  const inMatches = matches.flatMap((match, i) => matchErrors(match, `${at}.matches[${i}]`));
  const inFilters = filterErrors(rule, at);
  const merged: RouteFilter = Object.assign({}, ...filters);
  const canForward = inFilters.length === 0 && !merged.extensionRef;
  const backends = backendRefs.map((ref, i) => ({
    weight: ref.weight,
    target: resolveBackend(cluster, route, ref, `${at}.backendRefs[${i}]`),
  }));
  return {
    node: {
      matches: inMatches.length === 0 ? matches : [],
      filters: canForward ? merged : {},
      backends: canForward
        ? backends.map(({ weight, target }) =>
            'service' in target ? { weight, target } : { weight },
          )
        : [],
    },
    errors: [...inMatches, ...inFilters],
    ignored: ignoredFields
      .filter(([key]) => key in rule)
      .map(([key, title]) => `${at}.${key}: Forbidden: ${title}`),
    unresolved: backends
      .flatMap(({ target }) => ('service' in target ? [] : [target]))
      .concat(merged.extensionRef ? [unresolvedExtension] : []),
  };
}

const invalidValue = (path: string, value: string, problem: string): string =>
  `${path}: Invalid value: ${JSON.stringify(value)}: ${problem}`;

function matchErrors({ path, headers = [], queryParams = [] }: RouteMatch, at: string): string[] {
  const fields = [
    [`${at}.path`, path] as const,
    ...headers.map((one, i) => [`${at}.headers[${i}]`, one] as const),
    ...queryParams.map((one, i) => [`${at}.queryParams[${i}]`, one] as const),
  ];
  return fields.flatMap(([field, { type, value }]) => {
    try {
      if (type === 'RegularExpression') compilePattern(value);
      return [];
    } catch {
      return invalidValue(`${field}.value`, value, 'invalid regular expression');
    }
  });
}

function filterErrors({ filters = [] }: RouteRule, rulePath: string): string[] {
  return filters.flatMap((filter, index) => {
    const at = `${rulePath}.filters[${index}]`;
    const paths = (['requestRedirect', 'urlRewrite'] as const).flatMap((name) => {
      const { replaceFullPath, replacePrefixMatch = '' } = filter[name]?.path ?? {};
      const value = replaceFullPath ?? replacePrefixMatch;
      const problem =
        'must start with / and must not include any whitespace character, `{`, `}`, `;` or `$`';
      return /^(\/[^\s{};$]*)?$/.test(value)
        ? []
        : invalidValue(`${at}.${name}.path`, value, problem);
    });
    return [
      ...paths,
      ...headerErrors(filter.requestHeaderModifier, `${at}.requestHeaderModifier`),
      ...headerErrors(filter.responseHeaderModifier, `${at}.responseHeaderModifier`),
    ];
  });
}

/** Checks names and values, which become part of nginx's configuration. */
function headerErrors(modifier: HeaderModifier | undefined, at: string): string[] {
  const { add = [], set = [], remove = [] } = modifier ?? {};
  const fields = { add, set, remove: remove.map((name) => ({ name, value: '' })) };
  return Object.entries(fields).flatMap(([field, headers]) =>
    headers.flatMap(({ name, value }) => {
      const error = (text: string, problem: string) =>
        invalidValue(`${at}.${field}`, text, problem);
      if (!/^[-A-Za-z\d]+$/.test(name))
        return error(name, "a valid HTTP header must consist of alphanumeric characters or '-'");
      if (/^(connection|host|upgrade)$/i.test(name)) {
        const names = 'connection, host, upgrade';
        return error(name, `unsupported header name configured, unsupported names are: ${names}`);
      }
      const problem = `a valid value must have all '"' escaped and must not contain any '$' or end with an unescaped '\\'`;
      return /^([^"$\\]|\\[^$])*$/.test(value) ? [] : error(value, problem);
    }),
  );
}

/** Returns the Service and port that a reference names, or the condition that says why it is invalid. */
// oxlint-disable-next-line max-params -- a reference, with its object and its path there
export function resolveBackend(
  cluster: ClusterObjects,
  route: Route,
  ref: BackendReference,
  path: string,
): NonNullable<BackendNode['target']> | Condition {
  const problem = (reason: string, message: string) => unmet('ResolvedRefs', reason, message);
  const { group, kind, name, port = 0, filters = [] } = ref;
  const key = targetKey(route, ref);
  if (filters.length > 0) {
    const message = `${path}.filters: Too many: ${filters.length}: must have at most 0 items`;
    return problem('UnsupportedValue', message);
  }
  if (!isCoreGroup(group))
    return problem('InvalidKind', unsupportedValue(`${path}.group`, group, ['core', '']));
  if (kind !== 'Service')
    return problem('InvalidKind', unsupportedValue(`${path}.kind`, kind, ['Service']));
  if (!isPermitted(cluster, route, ref)) {
    const message = `Backend ref to Service ${key} not permitted by any ReferenceGrant`;
    return problem('RefNotPermitted', `${path}.namespace: Forbidden: ${message}`);
  }
  const service = cluster.get<Service>('Service', key);
  if (service === undefined)
    return problem('BackendNotFound', `${path}.name: Not found: "${name}"`);
  if (service.spec?.type === 'ExternalName')
    return problem('UnsupportedValue', 'Kubarium does not simulate an ExternalName backend');
  return service.spec?.ports?.some((one) => one.port === port) === true
    ? { service, port }
    : problem('BackendNotFound', `no matching port for Service ${name} and port ${port}`);
}
