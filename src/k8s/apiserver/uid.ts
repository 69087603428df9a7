/** Draws uids. Only the objects whose uids were random in Kubarium 1.1.0 may use the shared stream. */
import type { JsonObject } from '../../lib/json.ts';
import type { RequestContext } from './request-context.ts';
import namesByKind from './shared-stream-defaults.json' with { type: 'json' };

/** The default objects of Kubarium 1.1.0. Never add to them. */
const earlierDefaults: Readonly<Record<string, readonly string[]>> = namesByKind;

export const isAddedDefault = ({ kind, metadata }: JsonObject): boolean =>
  !earlierDefaults[kind as string]?.includes((metadata as { name: string }).name);

export function newUid(context: RequestContext, kind: string, name: string): string {
  const { site } = context.server;
  const subject = `${kind} ${context.route.namespace}/${name}`;
  return context.isAddedDefault || kind === 'CSINode'
    ? site.randomFor('default uid', subject).uuid()
    : site.randomFor('uid', subject).uuid();
}
