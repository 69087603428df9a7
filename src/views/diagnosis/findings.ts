/** Builds the findings and chains that several rules share. */
import type { ApiObject } from '../../api/object.ts';
import type { Cause, Diagnosis, RuleFinding } from './diagnosis.ts';
import {
  describeCommand,
  type Examination,
  type Findings,
  linkTo,
  namespaceFlag,
} from './examination.ts';
import { nameOf } from './objects.ts';

const maxListed = 5;

/** Joins the first few distinct values. */
export function listOf(values: readonly (string | number)[]): string {
  const distinct = [...new Set(values)];
  return distinct.slice(0, maxListed).join(', ') + (distinct.length > maxListed ? ', …' : '');
}

/** Puts an object at the start of each finding's chain. */
export const via = (object: ApiObject, findings: Findings): Diagnosis[] =>
  findings.map((one) => ({
    ...one,
    chain: [linkTo(object), ...('chain' in one ? one.chain : [])],
  }));

export const causeAt = (
  object: ApiObject,
  cause: Cause,
  command = describeCommand(object),
): Diagnosis => ({ cause, command, chain: [linkTo(object)] });

export const causeOn = (machine: string, cause: Cause, command: string): Diagnosis => ({
  cause,
  command,
  chain: [{ kind: 'machine', name: machine }],
});

/** Returns the diagnoses of the first object that has any. */
export async function followFirst(
  objects: readonly ApiObject[],
  examination: Examination,
): Promise<readonly Diagnosis[]> {
  for (const object of objects) {
    const found = await examination.follow(object);
    if (found.length > 0) return found;
  }
  return [];
}

/** Reports a Service, Secret or Gateway that does not exist, with what exists instead. */
export function missingTarget(
  to: { readonly kind: string; readonly name: string; readonly namespace: string | undefined },
  { cluster }: Examination,
): RuleFinding {
  const { kind, name: wanted, namespace = '' } = to;
  const all = [...cluster.of(kind).values()].filter((one) => nameOf(one) !== 'kubernetes');
  const elsewhere = all.find((one) => nameOf(one) === wanted)?.metadata.namespace ?? '';
  const found = listOf(all.filter(({ metadata }) => metadata.namespace === namespace).map(nameOf));
  return {
    cause: { is: 'routeTargetMissing', kind, wanted, found, namespace, elsewhere },
    command: `kubectl get ${kind.toLowerCase()}s${elsewhere ? ' -A' : namespaceFlag(namespace)}`,
    reference: { type: 'missing', to, wanted, found: '' },
  };
}
