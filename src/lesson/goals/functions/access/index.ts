/** The functions that return the differences between a list and all permissions, traffic or routes. */
import type { ArgumentParser, LessonFunction } from '../lesson-function.ts';
import { rbacKinds } from '../permissions.ts';
import type { ComparisonName } from './names.ts';
import { type ClusterStates, parsePods, parseTraffic, workloadKinds } from './peers.ts';
import { extensionKinds, parsePermissions } from './permission.ts';
import {
  addedPermissions,
  extraPermissions,
  forbiddenPermissions,
  missingPermissions,
  parseSubject,
  parseUser,
} from './permission-sets.ts';
import { MissingObjectError, parseReference, type Reference } from './reference.ts';
import { extraRoutes, missingRoutes, parseRoute } from './route-sets.ts';
import { parseRouter, resolveRouter } from './routers.ts';
import { extraSelectedPods, parseSide, TrafficComparison } from './traffic-sets.ts';

type Comparison = Omit<LessonFunction, 'name'>;

/** Declares a function that takes some strings, a list of strings, and optionally a cluster. */
function comparison<Heads extends unknown[], Item>(
  kinds: readonly string[],
  headParsers: [...{ [I in keyof Heads]: ArgumentParser<Heads[I]> }],
  parseItem: ArgumentParser<Item>,
  compare: (states: ClusterStates, heads: NoInfer<Heads>, items: Item[]) => string[],
): Comparison {
  const parsers = headParsers as readonly ArgumentParser[];
  const count = parsers.length;
  const parameters = `${'string, '.repeat(count)}list<string>`;
  return {
    signatures: [`(${parameters}): list<string>`, `(${parameters}, string): list<string>`],
    kinds,
    clusterArgument: count + 1,
    parsers: [...parsers, parseItem],
    call: (context, ...args: unknown[]) => {
      const heads = parsers.map((parse, i) => parse(args[i] as string)) as Heads;
      const [list, cluster] = args.slice(count) as [string[], string?];
      const states = { now: context.cluster(cluster), start: context.start(cluster) };
      if (cluster !== undefined && states.now.objects.size === 0) return [`${cluster}: NotFound`];
      try {
        return compare(states, heads, list.map(parseItem));
      } catch (error) {
        if (error instanceof MissingObjectError) return [error.message];
        throw error;
      }
    },
  };
}

const permissionKinds = [...rbacKinds, ...extensionKinds];
const trafficKinds = ['NetworkPolicy', 'Namespace', 'Node', ...workloadKinds];
const gatewayKinds = [
  'GatewayClass',
  'Gateway',
  'HTTPRoute',
  'ReferenceGrant',
  'Namespace',
  'Secret',
];
const routeKinds = ['Ingress', 'IngressClass', 'Service', ...gatewayKinds];

const ofPermissions = (compare: typeof extraPermissions): Comparison =>
  comparison(permissionKinds, [parseUser], parsePermissions, ({ now }, [user], list) =>
    compare(now, user, list.flat()),
  );

const ofOtherSubjects = (more: keyof ClusterStates, less: keyof ClusterStates): Comparison => ({
  ...comparison(permissionKinds, [], parseSubject, (states, _, except) =>
    addedPermissions(states[more], states[less], except),
  ),
  usesStart: true,
});

const ofTraffic = (part: 'extra' | 'missing'): Comparison =>
  comparison(trafficKinds, [parsePods, parseSide], parseTraffic, (states, [pods, side], list) =>
    new TrafficComparison(states, pods, side, list)[part](),
  );

const ofRoutes = (compare: typeof extraRoutes): Comparison =>
  comparison(routeKinds, [parseRouter], parseRoute, ({ now }, [name], list) =>
    compare(resolveRouter(now, name), list),
  );

const parsePolicy = (text: string): Reference => parseReference(text, ['NetworkPolicy']);

const comparisons: Readonly<Record<ComparisonName, Comparison>> = {
  extraPermissions: ofPermissions(extraPermissions),
  missingPermissions: ofPermissions(missingPermissions),
  forbiddenPermissions: ofPermissions(forbiddenPermissions),
  gainedPermissionsExcept: ofOtherSubjects('now', 'start'),
  lostPermissionsExcept: ofOtherSubjects('start', 'now'),
  extraTraffic: ofTraffic('extra'),
  missingTraffic: ofTraffic('missing'),
  extraSelectedPods: comparison(trafficKinds, [parsePolicy], parsePods, (states, [policy], list) =>
    extraSelectedPods(states, policy, list),
  ),
  extraRoutes: ofRoutes(extraRoutes),
  missingRoutes: ofRoutes(missingRoutes),
};

export const isComparison = (name: string): name is ComparisonName =>
  Object.hasOwn(comparisons, name);

export const accessFunctions: readonly LessonFunction[] = Object.entries(comparisons).map(
  ([name, rest]) => ({ name, ...rest }),
);
