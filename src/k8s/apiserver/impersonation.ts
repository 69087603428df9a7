/** Impersonation (`--as`). Follows apiserver pkg/endpoints/filters/impersonation.go. */
import {
  StatusError,
  deniedRequestText,
  forbiddenAction,
  internalError,
} from '../../api/status.ts';
import { isAllowed } from './authorization.ts';
import { type RequestContext, header } from './request-context.ts';

const extraPrefix = 'impersonate-extra-';
const authenticated = 'system:authenticated';
const unauthenticated = 'system:unauthenticated';
const authentication = 'authentication.k8s.io';

/**
 * Replaces the request's user with the one in the headers, if the caller may impersonate that user.
 */
export function handleImpersonation(context: RequestContext): void {
  if (!hasImpersonationHeader(context)) return;
  const name = header(context, 'impersonate-user');
  const groups = valuesOf(context, 'impersonate-group');
  const uid = header(context, 'impersonate-uid');
  const extra = extraOf(context);
  const extras = Object.entries(extra);
  if (name === '') {
    if (groups.length === 0 && uid === '' && extras.length === 0) return;
    throw new StatusError(internalError(withoutUser(groups, extras, uid)));
  }
  const account = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(name);
  if (account === null) check(context, { resource: 'users', name });
  else
    check(context, {
      resource: 'serviceaccounts',
      namespace: account[1],
      name: account[2] as string,
    });
  for (const group of groups) check(context, { resource: 'groups', name: group });
  for (const [subresource, values] of extras) {
    for (const value of values) {
      check(context, { group: authentication, resource: 'userextras', subresource, name: value });
    }
  }
  if (uid !== '') check(context, { group: authentication, resource: 'uids', name: uid });
  const own =
    account === null ? [] : ['system:serviceaccounts', `system:serviceaccounts:${account[1]}`];
  context.user = {
    name,
    groups: withAuthenticationGroup(name, groups.length > 0 ? groups : own),
    ...(uid === '' ? {} : { uid }),
    ...(extras.length === 0 ? {} : { extra }),
  };
}

function hasImpersonationHeader({ request }: RequestContext): boolean {
  for (const name in request.headers) if (name.startsWith('impersonate-')) return true;
  return false;
}

/** Adds system:authenticated or system:unauthenticated, unless the caller has specified one. */
function withAuthenticationGroup(name: string, groups: readonly string[]): readonly string[] {
  const isAnonymous = name === 'system:anonymous';
  const last = isAnonymous ? unauthenticated : authenticated;
  const isSpecified = groups.includes(last) || (!isAnonymous && groups.includes(unauthenticated));
  return isSpecified ? groups : [...groups, last];
}

/** Returns the values of a repeated header, which are stored one to a line. */
const valuesOf = (context: RequestContext, name: string): readonly string[] =>
  header(context, name).split('\n').filter(Boolean);

function extraOf(context: RequestContext): Readonly<Record<string, readonly string[]>> {
  const found: Record<string, readonly string[]> = {};
  for (const name of Object.keys(context.request.headers ?? {}).sort()) {
    if (!name.startsWith(extraPrefix)) continue;
    found[unescaped(name.slice(extraPrefix.length))] = valuesOf(context, name);
  }
  return found;
}

function unescaped(key: string): string {
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

/** Returns the error for impersonation without a user, in the format of Go's `%v`. */
function withoutUser(
  groups: readonly string[],
  extras: readonly (readonly [string, readonly string[]])[],
  uid: string,
): string {
  const asked = [
    ...groups.map((group) => `{Group  ${group}    }`),
    ...extras.flatMap(([key, values]) =>
      values.map((value) => `{UserExtra  ${value}  ${authentication}/v1  ${key}}`),
    ),
    ...(uid === '' ? [] : [`{UID  ${uid}  ${authentication}/v1  }`]),
  ];
  return `requested [${asked.join(' ')}] without impersonating a user`;
}

interface Wanted {
  readonly group?: string;
  readonly resource: string;
  readonly subresource?: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

function check(context: RequestContext, wanted: Wanted): void {
  const { group = '', resource, subresource = '', namespace = '', name } = wanted;
  const attempted = {
    verb: 'impersonate',
    group,
    resource,
    subresource,
    namespace,
    name,
    path: undefined,
  };
  if (isAllowed(context, attempted)) return;
  const { user } = context;
  const text = deniedRequestText({
    user: user.name,
    verb: 'impersonate',
    resource,
    subresource,
    group,
    namespace,
  });
  throw new StatusError(forbiddenAction({ group, plural: resource }, name, text));
}
