/** What people can break and mend, as words: `power-off worker-1`, `kill-pause web-0`. */
import type { Fault } from './input.ts';

/** What each fault names, in order. */
const named = {
  'power-off': ['machine'],
  'power-on': ['machine'],
  'cut-cable': ['machine'],
  'mend-cable': ['machine'],
  'stop-unit': ['machine', 'unit'],
  'start-unit': ['machine', 'unit'],
  'kill-pause': ['pod'],
  'kill-container': ['pod', 'container'],
} as const;

/** How each fault is written: `stop-unit MACHINE UNIT`. */
export const faultForms: readonly string[] = Object.entries(named).map(([what, names]) =>
  [what, ...names.map((name) => name.toUpperCase())].join(' '),
);

/** @returns the fault that such words ask for; Pods are those of the namespace `default`. */
export function faultOf(text: string): Fault {
  const [what = '', ...given] = text.trim().split(/\s+/);
  if (!isNamed(what)) {
    throw new Error(`there is no fault "${what}": there are ${Object.keys(named).join(', ')}`);
  }
  const names: readonly string[] = named[what];
  if (given.length !== names.length) {
    const form = [what, ...names.map((name) => name.toUpperCase())].join(' ');
    throw new Error(`"${text.trim()}" is no fault: write ${form}`);
  }
  const fields = Object.fromEntries(names.map((name, i) => [name, given[i]]));
  const place = names[0] === 'pod' ? { namespace: 'default' } : {};
  return { do: what, ...place, ...fields } as Fault;
}

const isNamed = (what: string): what is keyof typeof named => Object.hasOwn(named, what);
