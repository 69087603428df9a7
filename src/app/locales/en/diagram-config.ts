/** The texts of the diagram "Configuration". */
import type { ConfigUse } from '../../../worker/protocol.ts';
import { messages as diagrams } from './diagrams.ts';

export const messages = {
  title: 'Configuration',
  empty: 'Create a ConfigMap to compare its values with those that the containers see.',
  changed: (ago: string) => `changed ${ago}`,
  noKeys: 'No keys with text',
  moreKeys: (count: number) => (count === 1 ? '1 more key' : `${count} more keys`),
  unused: 'No Pod uses it',
  seen: 'what the containers see',
  samePods: (count: number) => `The same in ${diagrams.morePods(count)}`,
  via: { env: 'Variable', file: 'File', subPath: 'File (subPath)' },
  states: { current: 'current', outdated: 'old', missing: 'not set', stopped: 'not running' },
  updates: {
    env: 'A variable is set once, when the container starts.',
    file: 'The kubelet updates the file at its next sync.',
    subPath: 'A subPath file is not updated until the container restarts.',
  },
  hidden: 'a hidden value',
  stored: (key: string, value: string) => `The key ${key} has ${value}.`,
  use: (pod: string, { container, via, name, key }: ConfigUse, state: string): string =>
    `Pod ${pod}, container ${container}: ${messages.via[via]} ${name}, from the key ${key}: ${state}.`,
};
