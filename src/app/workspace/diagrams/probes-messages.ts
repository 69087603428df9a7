import type { ProbesData } from '../../../worker/protocol.ts';
import { messages } from './messages.ts';
import { messages as english } from '../../locales/en/diagram-probes.ts';
import { translated } from '../../locales/i18n.svelte.ts';

export function describeProbes({ from, pods, morePods }: ProbesData, now: number): string[] {
  const words = probesMessages.current;
  const seconds = Math.round((now - from) / 1000);
  const lines = pods.flatMap(({ name, ready, status, containers }) => [
    words.pod(name, ready, status),
    ...containers.flatMap((container) => [
      ...container.probes.flatMap((track) => [
        words.track(container.name, track, seconds),
        words.state(track),
        track.message,
      ]),
      container.restarts > 0 ? `${container.name}: ${words.restarts(container.restarts)}` : '',
    ]),
  ]);
  return [...lines, morePods > 0 ? messages.current.morePods(morePods) : ''].filter(Boolean);
}

export const probesMessages = translated(
  english,
  import.meta.glob('../../locales/*/diagram-probes.ts', { eager: true }),
);
