/** A proposed change to objects, as the commands that make it and as diffs. */
import { kindByGvk } from '../api/kinds/index.ts';
import type { ApiObject } from '../api/object.ts';
import { strategicMerge } from '../api/patch/strategic-merge.ts';
import { unifiedDiff } from '../lib/diff/unified-diff.ts';
import type { Remedy } from '../lib/experiments/report.ts';
import { isObject, type JsonObject } from '../lib/json.ts';
import { writeYaml } from '../lib/yaml/write.ts';
import { kubectl, pipeJson, resourceOf } from './commands.ts';
import { nameOf } from './workloads.ts';

type Fields = Record<string, unknown>;

/** A manifest of an object that does not exist yet. */
export interface NewObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: object;
}

/** Merges two strategic merge patches. The items of a list are matched by their names. */
function combine(first: unknown, second: unknown): unknown {
  if (Array.isArray(first) && Array.isArray(second)) {
    const isSame = (a: unknown, b: unknown): boolean =>
      isObject(a) && isObject(b) && a['name'] !== undefined && a['name'] === b['name'];
    const lone = second.filter((b) => !first.some((a) => isSame(a, b)));
    return [...first.map((a) => combine(a, second.find((b) => isSame(a, b)) ?? a)), ...lone];
  }
  if (!isObject(first) || !isObject(second)) return second;
  const merged = Object.entries(second).map(([key, value]) => [key, combine(first[key], value)]);
  return { ...first, ...Object.fromEntries(merged) };
}

/** Keeps the fields that a patch names, so that a diff shows their whole path and no defaults. */
function project(value: unknown, patch: unknown): unknown {
  if (Array.isArray(value) && Array.isArray(patch))
    return value.flatMap((item: unknown) => {
      const { name } = isObject(item) ? item : ({} as Fields);
      const own = patch.find((each) => isObject(each) && each['name'] === name);
      return name === undefined ? [item] : own ? [project(item, own)] : [];
    });
  if (!isObject(value) || !isObject(patch)) return value;
  const keys = Object.keys(patch).filter((key) => value[key] !== undefined);
  return Object.fromEntries(keys.map((key) => [key, project(value[key], patch[key])]));
}

function diffLines(before: object | undefined, after: object | undefined): string[] {
  const [from, to] = [before, after].map((each) => (each ? writeYaml(each) : ''));
  return unifiedDiff(from ?? '', to ?? '', Infinity)
    .split('\n')
    .slice(1, -1);
}

export class Change {
  private readonly patches = new Map<ApiObject, object>();
  private readonly created: NewObject[] = [];
  private readonly deleted: ApiObject[] = [];

  get isEmpty(): boolean {
    return this.patches.size + this.created.length === 0;
  }

  patch(object: ApiObject, patch: object): void {
    this.patches.set(object, combine(this.patches.get(object), patch) as object);
  }

  create(object: NewObject): void {
    this.created.push(object);
  }

  delete(object: ApiObject): void {
    this.deleted.push(object);
  }

  get commands(): string[] {
    const onObject = (verb: string, object: ApiObject, ...rest: string[]): string =>
      kubectl(nameOf(object).namespace, verb, resourceOf(nameOf(object)), ...rest);
    return [
      ...this.created.map((object) => pipeJson(object, 'kubectl apply -f -')),
      ...[...this.patches].map(([object, patch]) =>
        onObject('patch', object, '-p', JSON.stringify(patch)),
      ),
      ...this.deleted.map((object) => onObject('delete', object, '--wait=false')),
    ];
  }

  get diffs(): Remedy['diffs'] {
    const headOf = (object: ApiObject) => ({
      kind: object.kind,
      metadata: { name: object.metadata.name },
    });
    const patched = [...this.patches].map(([object, patch]) => {
      const schema = kindByGvk(object.apiVersion, object.kind)?.schema ?? '';
      const after = strategicMerge(schema, object as unknown as JsonObject, patch as JsonObject);
      const [from, to] = [object, after].map((each) => ({
        ...headOf(object),
        ...(project(each, patch) as object),
      }));
      return {
        object: nameOf(object),
        lines: diffLines(from, to).filter((line) => !/^[-+].*: (\{\}|\[\])$/.test(line)),
      };
    });
    return [
      ...patched,
      ...this.deleted.map((each) => ({
        object: nameOf(each),
        lines: diffLines(headOf(each), undefined),
      })),
      ...this.created.map((each) => ({
        object: { kind: each.kind, ...each.metadata },
        lines: diffLines(undefined, each),
      })),
    ];
  }
}
