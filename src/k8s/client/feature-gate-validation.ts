/** Finds the feature gates that stop a component, and explains them. */
import type { Process } from '../../host/index.ts';
import { showNote } from '../../host/notes/not-simulated.ts';
import { hasCorrection } from '../../lib/corrections.ts';
import { parseBool } from '../../lib/go/strconv.ts';
import { releaseHas } from '../../lib/kubernetes/differences.ts';
import { gateDependencies } from '../../lib/kubernetes/feature-gate-table.ts';
import { gatesAt, minorsWithGate } from '../../lib/kubernetes/feature-gates.ts';
import { baseRelease, minorNumberOf, minors } from '../../lib/kubernetes/releases.ts';
import { editDistance } from '../../lib/suggestions.ts';
import { isGateEnabled, parseGates, splitGates } from './feature-gates.ts';
import { releaseOf } from './release.ts';
import { formatNote } from '../../lib/notes/format.ts';

/** Validates `Name=true,Other=false`. Returns an error message, or undefined. */
export function gatesProblem(process: Process, list: string): string | undefined {
  if (list === '') return undefined;
  const release = releaseOf(process);
  const isCurrent = hasCorrection(process.machine, 'versionedGates');
  const names: string[] = [];
  for (const [name = '', value] of splitGates(list)) {
    if (value === undefined) return `missing bool value for ${name}`;
    if (parseBool(value) === undefined)
      return `invalid value of ${name}=${value}, err: strconv.ParseBool: parsing "${value}": invalid syntax`;
    names.push(name);
  }
  const wrongPrefix = isCurrent ? prefixProblem(process.program.name, names) : undefined;
  if (wrongPrefix !== undefined) return wrongPrefix;
  for (const [name, isOn] of parseGates(list)) {
    const gate = gatesAt(isCurrent ? release : baseRelease).get(name);
    if (gate === undefined && (isCurrent || !wasAcceptedEarlier(name, release)))
      return `unrecognized feature gate: ${name}`;
    if (gate?.isLocked && gate.isOnByDefault !== isOn)
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
  }
  return isCurrent ? dependencyProblem(list, release) : undefined;
}

/** Whether an older session accepts a gate. In those, no release removes one. */
const wasAcceptedEarlier = (name: string, release: string): boolean =>
  minorsWithGate(name).some((minor) => minorNumberOf(minor) <= minorNumberOf(release));

/** Checks the prefix `kube:`. Only the control plane accepts it, and only if all names have it. */
function prefixProblem(program: string, names: readonly string[]): string | undefined {
  const prefixed = names.filter((name) => name.includes(':'));
  if (prefixed.length === 0) return undefined;
  if (program === 'kubelet' || program === 'kube-proxy')
    return `unrecognized feature gate: ${prefixed[0]}`;
  const other = prefixed.find((name) => !name.startsWith('kube:'));
  if (other !== undefined) return `component not registered: ${other.split(':')[0]}`;
  return prefixed.length < names.length
    ? 'set kube feature gates with default empty prefix or kube: prefix consistently, do not mix use'
    : undefined;
}

function dependencyProblem(list: string, release: string): string | undefined {
  // AllAlpha and AllBeta are not simulated, but may enable what a gate needs.
  if (!releaseHas(release, 'checksGateDependencies') || /\bAll(Alpha|Beta)=/.test(list))
    return undefined;
  const isOn = (name: string): boolean => isGateEnabled(list, release, name);
  const problems = Object.entries(gateDependencies).flatMap(([name, needed]) => {
    const off = isOn(name) ? needed.filter((one) => !isOn(one)).join(' ') : '';
    return off ? `${name} is enabled, but depends on features that are disabled: [${off}]` : [];
  });
  return problems.length < 2 ? problems[0] : `[${problems.join(', ')}]`;
}

function describeUnknownGate(name: string, release: string): string {
  if (name.includes(':')) return formatNote('prefixedGate', { name });
  const gates = gatesAt(release);
  const having = minorsWithGate(name);
  const [first] = having;
  if (first !== undefined) {
    return minorNumberOf(first) > minorNumberOf(release)
      ? formatNote('laterGate', { name, first, release })
      : formatNote('removedGate', {
          name,
          release: minors[minors.indexOf(first) + having.length] ?? '',
        });
  }
  const similar = [...gates.keys()].find(
    (one) => editDistance(one.toLowerCase(), name.toLowerCase()) <= 2,
  );
  return similar === undefined
    ? formatNote('unknownGate', { name, release: minors[0] ?? '' })
    : formatNote('misspeltGate', { name, similar });
}

/** Names the cause in the log and in the console, if a start-up error is about a feature gate. */
export function explainGateError(process: Process, error: string): void {
  const release = releaseOf(process);
  const unknown = /unrecognized feature gate: (\S+)/.exec(error)?.[1];
  const locked = /cannot set feature gate (\w+)/.exec(error)?.[1];
  const [, dependent, needed = ''] =
    /(\w+) is enabled, but depends on .*?\[(\w+)/.exec(error) ?? [];
  const cause =
    (unknown && describeUnknownGate(unknown, release)) ??
    (locked && formatNote('lockedGate', { name: locked, release })) ??
    (dependent && formatNote('dependentGate', { name: dependent, needed }));
  if (cause === undefined) return;
  const values = { program: process.program.name, cause };
  showNote(process, 'gateError', values);
  process.writeError(`kubarium: ${formatNote('gateError', values)}\n`);
}
