/** Checks the ConfigMaps, Secrets and claims that a Pod or a Pod template requires. */
import type { ApiObject } from '../../../api/object.ts';
import type { ConfigMap } from '../../../api/types.gen.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import { guessOfPlaceholder, placeholderFor } from '../../../trace/placeholders.ts';
import type { Requirement } from '../../views.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { describeCommand, type Examination, linkTo, namespaceFlag } from '../examination.ts';
import { listOf } from '../findings.ts';
import { listAll, nameOf } from '../objects.ts';

/** Reports an object that is not in its user's namespace, with what was probably meant. */
export function missingObject(
  user: ApiObject,
  kind: string,
  name: string,
  examination: Examination,
): RuleFinding {
  const { namespace } = user.metadata;
  const all = listAll(examination, kind);
  const near =
    nearMiss(name, all.filter(({ metadata }) => metadata.namespace === namespace).map(nameOf)) ??
    '';
  const elsewhere = all.find((one) => nameOf(one) === name)?.metadata.namespace ?? '';
  return {
    cause: { is: 'requiredObjectMissing', kind, name, near, elsewhere },
    command: `kubectl get ${kind.toLowerCase()}s${elsewhere ? ' -A' : namespaceFlag(namespace)}`,
  };
}

/** Names the stand-in that did not write an object, if there is one, and offers a placeholder. */
function offerPlaceholder(
  user: ApiObject,
  requirement: Requirement,
  { cluster }: Examination,
): Partial<RuleFinding> | undefined {
  const placeholder = placeholderFor(user, requirement, cluster);
  return placeholder && { guess: guessOfPlaceholder(placeholder), workaround: placeholder.command };
}

export function checkReferences(
  user: ApiObject,
  requirements: readonly Requirement[],
  examination: Examination,
): RuleFinding[] {
  const { namespace } = user.metadata;
  const findings = new Map<string, RuleFinding>();
  for (const { kind, name, key } of requirements) {
    const target = examination.cluster.find<ConfigMap>(kind, name, namespace);
    if (target === undefined) {
      findings.set(`${kind}/${name}`, {
        ...missingObject(user, kind, name, examination),
        ...offerPlaceholder(user, { kind, name }, examination),
        reference: { type: 'missing', to: { kind, name, namespace }, wanted: name, found: '' },
      });
      continue;
    }
    const keys = Object.keys({ ...target.data, ...target.binaryData });
    if (key === undefined || keys.includes(key)) continue;
    const found = listOf(keys);
    findings.set(`${kind}/${name}/${key}`, {
      cause: { is: 'requiredKeyMissing', kind, name, key, found },
      command: describeCommand(target),
      ...offerPlaceholder(user, { kind, name }, examination),
      reference: { type: 'key', to: linkTo(target), wanted: key, found },
    });
  }
  return [...findings.values()];
}
