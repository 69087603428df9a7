/**
 * Parses the recorded transcripts and normalises random names, times and addresses for comparison.
 */
import { digestDescriptions } from '../explain-digests.ts';

export interface Transcript {
  readonly command: string;
  readonly code: number;
  readonly output: string;
}

/** Parses `scenarios.txt`: `$ command   # rc=N`, then the command's stdout and stderr. */
export function transcriptsOf(text: string): Transcript[] {
  return text
    .split(/^(?=\$ .* {3}# rc=\d+$)/m)
    .filter((part) => part.startsWith('$ '))
    .map((part) => {
      const [, command = '', code = ''] = /^\$ (.*) {3}# rc=(\d+)\n/.exec(part) ?? [];
      const output = part.slice(part.indexOf('\n') + 1).trimEnd();
      return { command, code: Number(code), output };
    });
}

/** Replacements, applied in order, that adapt the recorded cluster and version to ours. */
const recordedAsOurs: readonly (readonly [RegExp, string])[] = [
  [/\bcp1\b/g, 'control-plane'],
  [/\bw[12]\b/g, 'worker-N'],
  [/v1\.25\.0/g, 'v1.33.1'],
  // Since 1.32 the message always includes the previous replica count.
  [/(Scaled up replica set \S+) to (\d+)$/gm, '$1 from 0 to $2'],
  // Columns that were added after 1.25.
  [/STORAGECLASS( +)(REASON|AGE)/g, 'STORAGECLASS VOLUMEATTRIBUTESCLASS $2'],
  [/^(persistentvolume.*) (\d+\w+)$/gm, '$1 <unset> $2'],
  [/^(NAME +STATUS?)?NAME +COMPLETIONS/gm, 'NAME STATUS COMPLETIONS'],
  [/^(pi +)(1\/1)/gm, '$1Complete $2'],
  [/(Deployment\/php-apache +)<unknown>/g, '$1cpu: <unknown>'],
  [/GLOBAL-DEFAULT( +)AGE/g, 'GLOBAL-DEFAULT AGE PREEMPTIONPOLICY'],
  [/^(system-\w+-critical .*)$/gm, '$1 PreemptLowerPriority'],
  // 1.33 prints it for kinds that live outside of namespaces, and the namespace of those within.
  [/^(\S+ "[^"]+") deleted$/gm, '$1 deleted'],
];

/** The alphabet of generated name suffixes. */
const randomCharacter = '[bcdfghjklmnpqrstvwxz2456789]';

const normalisations: readonly (readonly [RegExp, string])[] = [
  // Ignore which worker was chosen, and images that the simulated registries lack.
  [/\bworker-[12]\b/g, 'worker-N'],
  [/us-docker\S+gb-frontend:v5|quay\.io\/fluentd\S+|registry\.k8s\.io\/pause:3\.10/g, 'IMAGE'],
  [/[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}/g, 'UID'],
  [/hello-\d{8}(-\w{5})?/g, 'hello-MINUTE'],
  [/:3[0-2]\d{3}\/TCP/g, ':PORT/TCP'],
  [new RegExp(`-${randomCharacter}{8,10}-${randomCharacter}{5}\\b`, 'g'), '-HASH-CHANCE'],
  // A template's hash differs between Kubernetes versions. A StatefulSet's revision does not.
  [
    new RegExp(`(-hash=|(?<!revision-hash=web)-)(?=[a-z]*\\d)${randomCharacter}{8,10}\\b`, 'g'),
    '$1HASH',
  ],
  [new RegExp(`-(?!proxy\\b)${randomCharacter}{5}\\b`, 'g'), '-CHANCE'],
  [/\b10\.\d+\.\d+\.\d+(\/\d+)?\b/g, 'ADDRESS'],
  [/\b[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} [\d:]{8} \+0000/g, 'DATE'],
  [/\d{4}-\d\d-\d\d[T ][\d:]{8}(Z| \+0000 UTC)/g, 'DATE'],
  [/(?<![\w-])\d+(d|h|m|s)(\d+[hms])?(?![\w-])(?! period| timeout)/g, 'AGE'],
  [/resourceVersion: "\d+"/g, 'resourceVersion: "N"'],
  [/-{3,}/g, '---'],
  [/[ \t]+/g, ' '],
  [/ $/gm, ''],
];

/** The recording used a fake kubelet, which emitted no container events. */
const kubeletLine =
  /^( |AGE )?(Normal|Warning) (Pulling|Pulled|Created|Started|Killing|BackOff|Failed) /;

/** Since 1.33. */
const deprecation =
  'Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice';

/** Returns the normalised lines, in an order that does not depend on random names. */
export function comparable(output: string, command: string, isRecorded: boolean): string[] {
  let text = digestDescriptions(output);
  if (isRecorded) for (const [from, to] of recordedAsOurs) text = text.replace(from, to);
  for (const [from, to] of normalisations) text = text.replace(from, to);
  const lines = text.split('\n').filter((line) => !kubeletLine.test(line) && line !== deprecation);
  // The order of rows and of concurrent actions depends on random names.
  return /^kubectl (get|drain|delete|api-|auth)/.test(command) ? sortedBlocks(lines) : lines;
}

/** Sorts the rows of each table, keeping the header first. */
function sortedBlocks(lines: readonly string[]): string[] {
  const blocks = lines.join('\n').split('\n\n');
  return blocks.flatMap((block, i) => {
    const [head = '', ...rows] = block.split('\n');
    const sorted = /^[A-Z]{2}/.test(head)
      ? [head, ...rows.sort(compareStrings)]
      : [head, ...rows].sort(compareStrings);
    return i === 0 ? sorted : ['', ...sorted];
  });
}

const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
