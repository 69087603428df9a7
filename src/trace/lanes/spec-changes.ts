/** Names the settings in which two specs differ. */
import { isDeepEqual } from '../../api/equal.ts';

export interface SpecChange {
  /** The last part of its path, such as `preStop`. */
  readonly setting: string;
  /** Undefined if it is absent, and `true` if it has no short value. */
  readonly before: string | true | undefined;
  readonly after: string | true | undefined;
}

type Fields = Readonly<Record<string, unknown>>;

/** These only group settings, so the setting inside is named. */
const groups = /^(lifecycle|resources|behavior|scaleUp|scaleDown|rollingUpdate|annotations)$/;
/** These differ between any two workloads or Pods. */
const ignored = /^(name|labels|selector|nodeName|volumeMounts|volumes)$/;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

const shortValue = (value: unknown): SpecChange['after'] =>
  value === undefined ? undefined : isObject(value) || `${value}`.replace(/^.*\/(?=.*:)/, '');

export function specChanges(before: unknown, after: unknown, setting = ''): SpecChange[] {
  if (ignored.test(setting) || isDeepEqual(before, after)) return [];
  const isList = Array.isArray(before) || Array.isArray(after);
  const descends = isList
    ? setting === 'containers' || setting === 'metrics'
    : (isObject(before) && isObject(after)) || groups.test(setting);
  if (!descends) return [{ setting, before: shortValue(before), after: shortValue(after) }];
  const [old = {}, now = {}] = [before, after] as (Fields | undefined)[];
  return Object.keys({ ...old, ...now }).flatMap((key) =>
    specChanges(old[key], now[key], key.replace(/^.*\//, '')),
  );
}
