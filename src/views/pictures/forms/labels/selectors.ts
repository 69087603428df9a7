/** Finds the Pod selector of an object, or of a typed command. */
import type { ApiObject } from '../../../../api/object.ts';
import {
  formatSelector,
  type LabelSelectorObject,
  parseSelector,
  type Requirement,
  toSelector,
} from '../../../../api/selectors.ts';
import type { ApiReport } from '../../../../k8s/apiserver/active-request.ts';
import type { Ms } from '../../../../kernel/index.ts';
import { resolveKindName } from '../../../../lesson/goals/resources.ts';
import { ParseError } from '../../../../lib/parse-error.ts';
import { text } from '../../../../lib/picture/items.ts';
import type { Part, Text } from '../../../../lib/picture/picture.ts';
import { flagOf, readArguments } from '../../../command-help/arguments.ts';
import { splitCommands, withoutPrefixes } from '../../../command-help/command-line.ts';
import { tableOf } from '../../../command-help/tool-tables.ts';
import type { FormContext } from '../../form.ts';
import { shortLabel } from '../../object-items.ts';

export interface Condition extends Requirement {
  /** Its field in the manifest. */
  readonly path?: string;
}

export interface TypedSelector {
  readonly at: Ms;
  /** Such as `kubectl get`. */
  readonly command: string;
  readonly conditions: readonly Condition[];
}

const kindsWithPairs: ReadonlySet<string> = new Set(['Service', 'ReplicationController']);
const kindsWithExpressions: ReadonlySet<string> = new Set([
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'PodDisruptionBudget',
  'NetworkPolicy',
  'PodMonitor',
]);

export const selectsPods = ({ kind }: { readonly kind: string }): boolean =>
  kindsWithPairs.has(kind) || kindsWithExpressions.has(kind);

/** Whether Kubernetes adds a label for its own use. */
export const isGeneratedKey = (key: string): boolean =>
  /-hash$|-uid$|^pod-template-generation$|^(batch|apps|statefulset)\.kubernetes\.io\//.test(key);

function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ParseError) return undefined;
    throw error;
  }
}

export const parseConditions = (selector: string | undefined): readonly Condition[] | undefined =>
  selector ? unlessInvalid(() => parseSelector(selector)) : undefined;

/** Returns undefined if the object has no selector, and an empty list if it selects every Pod. */
export function conditionsOf(object: ApiObject): readonly Condition[] | undefined {
  const field = object.kind === 'NetworkPolicy' ? 'podSelector' : 'selector';
  const selector = (object as { spec?: Readonly<Record<string, object>> }).spec?.[field];
  if (kindsWithPairs.has(object.kind)) {
    const pairs = Object.entries(selector ?? {});
    if (pairs.length === 0) return undefined;
    return pairs.map(([key, value]) => ({
      key,
      operator: '=',
      values: [String(value)],
      path: `spec.selector.${key}`,
    }));
  }
  return unlessInvalid(() => toSelector(selector as LabelSelectorObject | undefined))?.map(
    (each) => ({
      ...each,
      path: `spec.${field}.${each.operator === '=' ? `matchLabels.${each.key}` : 'matchExpressions'}`,
    }),
  );
}

export const formatCondition = (condition: Condition): string =>
  formatSelector([condition]).replace('==', '=');

export function conditionPair(condition: Condition, part?: Part): Text {
  const [whole, { path }] = [formatCondition(condition), condition];
  return text('pair', shortLabel(whole), {
    names: [whole],
    field: path === undefined ? undefined : { path },
    ...part,
  });
}

/** Returns the namespace of the first list of Pods since a time. It is empty for all namespaces. */
function listedNamespace(since: Ms, { observer }: FormContext): string | undefined {
  for (const { at, record } of observer.history.apiReports) {
    const { attributes, agent } = record as unknown as ApiReport;
    const isList = attributes.verb === 'list' && attributes.resource === 'pods';
    if (at >= since && isList && agent.startsWith('kubectl')) return attributes.namespace;
  }
  return undefined;
}

/** Returns the last valid `-l` for the subject's namespace in this step; outside a lesson, since the last action. */
export function typedSelector(context: FormContext): TypedSelector | undefined {
  const { observer, changes, world, objects } = context;
  const namespace = objects[0]?.metadata.namespace ?? 'default';
  const actions = observer.actions.since(world.lesson?.currentStep?.begunAt ?? changes.start);
  for (const { at, type, state, text: line } of actions.toReversed()) {
    if (type !== 'line' || state === 'failed' || !/ -\w*l| --selector/.test(line)) continue;
    for (const command of splitCommands(line).toReversed()) {
      const [program, ...words] = withoutPrefixes(command);
      if (program?.text !== 'kubectl' && program?.text !== 'k') continue;
      const parsed = readArguments(line, tableOf('kubectl'), words);
      const kinds = parsed.args[0]?.text.split(',') ?? [];
      const isForPods =
        ['logs', 'top pod'].includes(parsed.verb) ||
        kinds.some((kind) => kind === 'all' || resolveKindName(kind) === 'Pod');
      const conditions = parseConditions(flagOf(parsed, 'selector')?.value?.text);
      if (!isForPods || !conditions) continue;
      const listed = flagOf(parsed, 'namespace')?.value?.text ?? listedNamespace(at, context);
      if (!listed || listed === namespace)
        return { at, command: `kubectl ${parsed.verb}`, conditions };
    }
  }
  return undefined;
}
