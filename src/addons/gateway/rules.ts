/**
 * Validates the rules of an HTTPRoute, and resolves its backends. Upstream:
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
  const conditions = [
    met('Accepted', 'The route is accepted'),
    met('ResolvedRefs', 'All references are resolved'),
  ];
  if (source.kind === 'GRPCRoute') {
    const message = 'Kubarium does not simulate GRPCRoute';
    return { source, rules: [], conditions: [unmet('Accepted', 'UnsupportedValue', message)] };
  }
  const ignored: string[] = [];
  const invalid: string[][] = [];
  const rules = (source.spec.rules ?? []).map((rule, index): RuleNode => {
    const path = `spec.rules[${index}]`;
    if ('name' in rule) ignored.push(`${path}.name: Forbidden: Name`);
    if (rule.timeouts !== undefined) ignored.push(`${path}.timeouts: Forbidden: Timeouts`);
    const inMatches = rule.matches.flatMap((one, i) => matchErrors(one, `${path}.matches[${i}]`));
    const inFilters = filterErrors(rule, path);
    invalid.push([...inMatches, ...inFilters]);
    const backends = (rule.backendRefs ?? []).map((ref, i): BackendNode => {
      const target = resolveBackend(cluster, source, ref, `${path}.backendRefs[${i}]`);
      if ('service' in target) return { weight: ref.weight, target };
      conditions.push(target);
      return { weight: ref.weight };
    });
    const filters: RouteFilter = Object.assign({}, ...(rule.filters ?? []));
    if (filters.extensionRef !== undefined) {
      const message = 'Kubarium does not simulate the filter ExtensionRef';
      conditions.push(unmet('ResolvedRefs', 'InvalidFilter', message));
    }
    const all =
      rule.matches.length > 0 ? rule.matches : [{ path: { type: 'PathPrefix', value: '/' } }];
    const matches = inMatches.length > 0 ? [] : all;
    return inFilters.length > 0 || filters.extensionRef !== undefined
      ? { matches, filters: {}, backends: [] }
      : { matches, filters, backends };
  });
  if (ignored.length > 0) {
    const message = `The following unsupported parameters were ignored: ${joined(ignored)}`;
    conditions.push(met('Accepted', message, 'UnsupportedField'));
  }
  const errors = invalid.flat();
  if (errors.length === 0) return { source, rules, conditions };
  const isUsable = invalid.some((own) => own.length === 0);
  conditions.push(
    isUsable
      ? met('PartiallyInvalid', `Dropped Rule(s): ${joined(errors)}`, 'UnsupportedValue')
      : unmet('Accepted', 'UnsupportedValue', `All rules are invalid: ${joined(errors)}`),
  );
  return { source, rules: isUsable ? rules : [], conditions };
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
