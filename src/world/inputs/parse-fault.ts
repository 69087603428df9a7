/** Parses faults and repairs from text: `power-off worker-1`, `kill-pause web-0`. */
import { isHoldVerb, isValidHold } from '../../lib/holds.ts';
import type { Fault } from './input.ts';

/** The arguments of each fault, in order. */
const faultArguments = {
  'power-off': ['machine'],
  'power-on': ['machine'],
  'cut-cable': ['machine'],
  'mend-cable': ['machine'],
  'stop-unit': ['machine', 'unit'],
  'start-unit': ['machine', 'unit'],
  'kill-pause': ['pod'],
  'kill-container': ['pod', 'container'],
  hold: ['component'],
  step: ['component'],
  release: ['component'],
} as const;

/** The syntax of each fault: `stop-unit MACHINE UNIT`. */
export const faultForms: readonly string[] = Object.entries(faultArguments).map(([what, names]) =>
  [what, ...names.map((name) => name.toUpperCase())].join(' '),
);

/** Parses a fault. Pods are in the namespace `default`. Throws if the text is invalid. */
export function parseFault(text: string): Fault {
  const [what = '', ...given] = text.trim().split(/\s+/);
  if (!isFaultName(what)) {
    throw new Error(
      `unknown fault "${what}"; available: ${Object.keys(faultArguments).join(', ')}`,
    );
  }
  const names: readonly string[] = faultArguments[what];
  if (given.length !== names.length) {
    const form = [what, ...names.map((name) => name.toUpperCase())].join(' ');
    throw new Error(`"${text.trim()}" is not a valid fault: write ${form}`);
  }
  const fields = Object.fromEntries(names.map((name, i) => [name, given[i]]));
  // A lesson's `{name}` is filled in later.
  const component = given[0]?.replace(/\{[\w-]+\}/, 'name');
  if (isHoldVerb(what) && !isValidHold({ do: what, component }))
    throw new Error(
      `cannot ${what} "${given[0]}": write kube-scheduler, kubelet/MACHINE, or a controller such as deployment-controller`,
    );
  const place = names[0] === 'pod' ? { namespace: 'default' } : {};
  return { do: what, ...place, ...fields } as Fault;
}

const isFaultName = (what: string): what is keyof typeof faultArguments =>
  Object.hasOwn(faultArguments, what);
