/** Test helpers that run a reconciler on fixed objects and summarize the result. */
import type { ApiObject } from '../../api/object.ts';
import { formatTime } from '../../kernel/calendar.ts';
import {
  type Controller,
  FixedView,
  type ReconcileResult,
  type ApiWrite,
} from '../client/index.ts';

/** 2025-01-02 12:00 UTC. */
export const nowMs = 1_735_819_200_000;
export const secondsAgo = (seconds: number): string => formatTime(nowMs - seconds * 1000);

export function reconcileObjects(
  { reconcile, indexes = {} }: Controller,
  key: string,
  objects: readonly object[],
  at = nowMs,
): ReconcileResult {
  const view = new FixedView(objects as ApiObject[], at);
  for (const [kind, functions] of Object.entries(indexes)) {
    for (const [name, of] of Object.entries(functions ?? {})) {
      view.addIndex(kind as 'Pod', name, of as never);
    }
  }
  return reconcile(view, key);
}

export interface ReconcileSummary {
  /** `verb Kind key`, or `verb Kind key/subresource`. */
  readonly writes: readonly string[];
  readonly bodies: readonly object[];
  /** `reason: message`. */
  readonly events: readonly string[];
  readonly status: unknown;
  readonly requeueAfterMs: number | undefined;
}

/**
 * Reconciles a key once.
 * @param at the current time, in ms since 1970.
 */
export function runReconcile(
  controller: Controller,
  key: string,
  objects: readonly object[],
  at = nowMs,
): ReconcileSummary {
  const outcome = reconcileObjects(controller, key, objects, at);
  const all = [...outcome.writes, ...(outcome.finish?.(undefined) ?? [])];
  const status = all.find(({ subresource }) => subresource === 'status');
  return {
    writes: all.filter((write) => write !== status).map(describeWrite),
    bodies: all.filter((write) => write !== status).map(({ body }) => body ?? {}),
    events: (outcome.events ?? []).map(({ draft }) => `${draft.reason}: ${draft.message}`),
    status: (status?.body as { status?: unknown } | undefined)?.status,
    requeueAfterMs: outcome.requeueAfterMs,
  };
}

function describeWrite({ verb, kind, key, subresource }: ApiWrite): string {
  const name = typeof kind === 'string' ? kind : kind.kind;
  return `${verb} ${name} ${key}${subresource === undefined ? '' : `/${subresource}`}`;
}

/** Returns metadata as the server sets it: UID `uid-name`, created ten minutes ago. */
export const meta = (name: string, more: object = {}): object => ({
  name,
  namespace: 'x',
  uid: `uid-${name}`,
  resourceVersion: '1',
  generation: 1,
  creationTimestamp: secondsAgo(600),
  ...more,
});

export const ownedBy = (apiVersion: string, kind: string, name: string): object => ({
  ownerReferences: [{ apiVersion, kind, name, uid: `uid-${name}`, controller: true }],
});
