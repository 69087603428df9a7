/** Says what the lines of a manifest stand for. */
import { labelKey } from '../../../scene/highlight.ts';
import type { SceneModel } from '../../../scene/model.ts';
import type { Referent } from '../../state/referent.ts';
import { candidatesOf } from './mentions.ts';
import { type YamlLine, yamlLines } from './yaml-lines.ts';

/** Returns the referents by line, counted from 1. A document without a kind and a name is a fragment. */
export function lineReferents(text: string, model: SceneModel): Map<number, Referent> {
  const documents: YamlLine[][] = [];
  for (const line of yamlLines(text)) (documents[line.document] ??= []).push(line);
  const objects = candidatesOf(model);
  return new Map(
    documents.flatMap((lines) => {
      const valueAt = (wanted: string): string | undefined =>
        lines.find(({ path }) => path === wanted)?.value;
      const [kind, name] = [valueAt('kind')?.toLowerCase(), valueAt('metadata.name')];
      const named = objects.filter((each) => each.kind === kind && each.name === name);
      const namespace = valueAt('metadata.namespace');
      const object =
        named.find(({ uid }) => uid === valueAt('metadata.uid')) ??
        named.find((each) => each.namespace === (namespace ?? 'default')) ??
        (namespace === undefined && named.length === 1 ? named[0] : undefined);
      const owner = object?.uid ?? (kind && name ? `${kind}/${name}` : undefined);
      return lines.map((line): [number, Referent] => {
        const isHeader = line.path === 'kind' || line.path === 'metadata.name';
        return [
          line.line,
          { ...referentOf(line, owner), ...(isHeader && { key: object?.uid, kind, word: name }) },
        ];
      });
    }),
  );
}

function referentOf({ path, key = '', value }: YamlLine, owner: string | undefined): Referent {
  const isLabel =
    /(^|\.)(labels|matchLabels|selector|nodeSelector)\.$/.test(path.slice(0, -key.length)) &&
    /^[\w.-]+$/.test(value);
  const inlineKeys = value.startsWith('{') ? (value.match(/(?<=[{,] ?)[\w./-]+(?=: )/g) ?? []) : [];
  return {
    key: isLabel ? labelKey(`${key}=${value}`) : undefined,
    kind: /containers\.\d+\.name$/i.test(path)
      ? 'container'
      : /(^|\.)image$/.test(path)
        ? 'image'
        : undefined,
    names: isLabel ? [] : [value],
    fields: [path, ...inlineKeys.map((each) => `${path}.${each}`)].map((each) => ({
      path: each,
      owner,
    })),
  };
}
