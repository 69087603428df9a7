/** Finds the kinds and fields of a correct manifest that the cluster's release does not have. */
import { decode } from '../../api/decode.ts';
import { kindByGvk } from '../../api/kinds/index.ts';
import { schemaOf } from '../../api/schema.ts';
import { laterReleaseOf, unavailabilityOf } from '../../api/schema/availability.ts';
import { type Json, isObject } from '../../lib/json.ts';
import type { Violation } from './check.ts';
import type { YamlCause } from './problem.ts';

export function checkRelease(value: Json, release: string): Violation[] {
  const { apiVersion, kind: name } = isObject(value) ? value : { apiVersion: '', kind: '' };
  const kind =
    typeof apiVersion === 'string' && typeof name === 'string' && kindByGvk(apiVersion, name);
  if (!kind) return [];
  const added = laterReleaseOf(kind, release);
  if (added !== undefined)
    return [{ path: ['kind'], cause: { key: 'tooNew', found: kind.kind, added, release } }];
  const { unavailable = [] } = decode(schemaOf(kind.schema, release), value, 'Ignore');
  return unavailable.flatMap(({ definition, key, path }) => {
    const cause = path[0] === 'status' ? undefined : causeOf(definition, key, release);
    return cause === undefined ? [] : { path, cause };
  });
}

function causeOf(definition: string, field: string, release: string): YamlCause | undefined {
  const found = unavailabilityOf(definition, field, release);
  if (found === undefined) return undefined;
  if (found.reason === 'gate') return { key: 'featureGate', field, gate: found.gate };
  return found.reason === 'later'
    ? { key: 'tooNew', found: field, added: found.minor, release }
    : { key: 'removedField', field, last: found.minor, release };
}
