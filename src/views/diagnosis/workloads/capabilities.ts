/** Finds the capability names that Linux does not have. The API server accepts any name. */
import type { Pod } from '../../../api/types.gen.ts';
import { allCapabilities, canonicalName } from '../../../host/runtime/capabilities.ts';
import { nearMiss } from '../../../lib/near-miss.ts';
import type { RuleFinding } from '../diagnosis.ts';
import { type Examination, namespaceFlag } from '../examination.ts';
import { originOf, quote } from './objects.ts';

const known = new Set([...allCapabilities, 'ALL']);

export function checkCapabilities(pod: Pod, examination: Examination): RuleFinding[] {
  const { metadata, spec } = pod;
  return [...(spec.initContainers ?? []), ...spec.containers].flatMap(
    (container): RuleFinding[] => {
      const { add = [], drop = [] } = container.securityContext?.capabilities ?? {};
      const name = [...add, ...drop].find((one) => !known.has(canonicalName(one)));
      if (name === undefined) return [];
      return [
        {
          cause: {
            is: 'capabilityUnknown',
            container: container.name,
            name: quote(name),
            near: nearMiss(canonicalName(name), known) ?? '',
            ...originOf(pod, examination),
          },
          command: `kubectl get pod ${metadata.name}${namespaceFlag(metadata.namespace)} -o jsonpath='{..capabilities}'`,
        },
      ];
    },
  );
}
