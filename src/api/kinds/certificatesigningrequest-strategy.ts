/**
 * The write rules of a CertificateSigningRequest: the server records the requesting user, the spec
 * is immutable, and only /approval can approve it. The rules are those of
 * pkg/registry/certificates/certificates/strategy.go.
 */
import { formatTime } from '../../kernel/calendar.ts';
import { isDeepEqual } from '../equal.ts';
import type { WriteContext } from '../kind.ts';
import type { CertificateSigningRequest as Request } from '../types.gen.ts';

type Conditions = NonNullable<NonNullable<Request['status']>['conditions']>;
type Condition = Conditions[number];

export const conditionsOf = (request: Request): Conditions => request.status?.conditions ?? [];

/** The condition types that /approval can change and /status cannot. */
export const decisions = ['Approved', 'Denied'] as const;

export function prepareRequest(
  next: Request,
  previous: Request | undefined,
  _subresource: '' | 'status',
  context?: WriteContext,
): Request {
  if (previous === undefined) return withRequestingUser(next, context);
  const { spec, status } = previous;
  if (context?.subresource !== 'approval' && context?.subresource !== 'status') {
    const { status: _, ...rest } = next;
    return { ...rest, spec, ...(status && { status }) };
  }
  const mayDecide = context.subresource === 'approval';
  const old = conditionsOf(previous);
  const now = formatTime(context.nowMs);
  const conditions = conditionsOf(next).map((condition, index, all) =>
    withTimes(mayDecide ? condition : (storedDecision(all, index, old) ?? condition), old, now),
  );
  return { ...next, spec, status: { ...(mayDecide ? status : next.status), conditions } };
}

/**
 * Returns the stored form of the decision at `index`. Returns undefined for other conditions, and if
 * decisions of that type were added or removed, which validation refuses.
 */
function storedDecision(all: Conditions, index: number, old: Conditions): Condition | undefined {
  const decision = decisions.find((type) => type === all[index]?.type);
  if (decision === undefined) return undefined;
  const ofType = (list: Conditions) => list.filter(({ type }) => type === decision);
  const stored = ofType(old);
  return stored.length === ofType(all).length
    ? stored[ofType(all.slice(0, index)).length]
    : undefined;
}

function withTimes(condition: Condition, old: Conditions, now: string): Condition {
  const same = old.find(
    ({ type, status }) => type === condition.type && status === condition.status,
  );
  return {
    ...condition,
    lastUpdateTime: condition.lastUpdateTime || now,
    lastTransitionTime: condition.lastTransitionTime || same?.lastTransitionTime || now,
  };
}

function withRequestingUser(next: Request, context: WriteContext | undefined): Request {
  const { username: _, uid: __, groups: ___, extra: ____, ...spec } = next.spec;
  const { name = '', uid = '', groups = [], extra = {} } = context?.user ?? {};
  return {
    ...next,
    spec: {
      ...spec,
      ...(name === '' ? {} : { username: name }),
      ...(uid === '' ? {} : { uid }),
      ...(groups.length === 0 ? {} : { groups }),
      ...(Object.keys(extra).length === 0 ? {} : { extra }),
    } as Request['spec'],
    status: {},
  };
}

export const isSameConditions = (a: readonly Condition[], b: readonly Condition[]): boolean =>
  isDeepEqual(a, b);
