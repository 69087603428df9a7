/** Explains in plain words why the scheduler found no node. Its own message stays in the Pod's events. */
import type { Language } from '../../lib/languages.ts';
import { messages as english } from './en/unschedulable.ts';
import { byLanguage } from './fallback.ts';

const messages = byLanguage(english, import.meta.glob('./*/unschedulable.ts', { eager: true }));

/** Patterns in the scheduler's message, each with the key of its text. */
const causes = [
  [/Insufficient cpu/, 'cpu'],
  [/Insufficient memory/, 'memory'],
  [/Too many pods/, 'pods'],
  [/taint \{node-role.*control-plane/, 'controlPlane'],
  [/taint \{node.*(not-ready|unreachable)/, 'notReady'],
  [/untolerated taint/, 'taint'],
  [/were unschedulable/, 'cordoned'],
  [/node affinity\/selector/, 'labels'],
  [/free ports/, 'port'],
  [/anti-affinity/, 'antiAffinity'],
  [/pod affinity/, 'affinity'],
  [/topology spread/, 'spread'],
  [/PersistentVolume's node affinity|volumes to bind/, 'volume'],
] as const;

/**
 * Rewords the scheduler's message. Returns undefined if a part of it is not recognized.
 * @param message such as `0/3 nodes are available: 1 node(s) had …, 2 Insufficient cpu. preemption: …`.
 */
export function whyUnschedulable(message: string, language: Language): string | undefined {
  const words = messages[language];
  const reasons = /available: (.*?)\.?(?: preemption: |$)/s.exec(message)?.[1] ?? '';
  if (/^(pod has unbound|persistentvolumeclaim)/.test(reasons)) return words.unboundClaim;
  const parts = reasons.split(/, (?=\d)/).map((part) => {
    const count = parseInt(part);
    const [, cause] = causes.find(([pattern]) => pattern.test(part)) ?? [];
    if (cause === undefined || Number.isNaN(count)) return undefined;
    return words.nodes(count, words.causes[cause]);
  });
  return parts.includes(undefined) ? undefined : parts.join(words.comma);
}
