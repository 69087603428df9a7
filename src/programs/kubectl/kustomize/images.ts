/** Changes container images. The rules are those of kustomize api/filters/imagetag. */
import { linearRegExp } from '../../../kernel/regexp/linear.ts';
import { type Json, type JsonObject, isList, isObject } from '../../../lib/json.ts';
import { type FieldSpec, editFields, withoutCreate } from './field-spec.ts';
import { type Items, withObject } from './item.ts';
import type { ImageChange } from './kustomization.ts';
import { mapValues } from './values.ts';

const containerLists = ['containers', 'initContainers'];

export const podImages: readonly FieldSpec[] = ['spec', 'spec/template/spec'].flatMap((pod) =>
  containerLists.map((list) => ({ path: `${pod}/${list}[]/image` })),
);

const tagPattern = '[a-zA-Z0-9_.{}-]*';

/** Captures name, tag and digest. A colon before the first slash belongs to the registry's port. */
const imageParts = /^((?:[^/@]*\/)?[^:@]*):?([^@]*)@?(.*)$/s;

function rewrite(image: string, change: ImageChange): string {
  const [, name = '', oldTag = '', oldDigest] = imageParts.exec(image) ?? [];
  const format = (tag?: string, digest?: string): string =>
    `${change.newName || name}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}`;
  if (change.newTag || change.digest) return format(change.newTag, change.digest);
  return change.tagSuffix ? format(oldTag + change.tagSuffix) : format(oldTag, oldDigest);
}

/**
 * Changes the images in every list of containers, and then those at the specs. An image that is in
 * both gets its `tagSuffix` twice, as in the real kustomize.
 */
export function setImage(items: Items, change: ImageChange, specs: readonly FieldSpec[]): Items {
  let pattern: RegExp | undefined;
  const edit = (image: Json): Json => {
    if (typeof image !== 'string') return image;
    pattern ??= linearRegExp(`^${change.name ?? ''}(:${tagPattern})?(@sha256:${tagPattern})?$`);
    return pattern.test(image) ? rewrite(image, change) : image;
  };
  const visit = (node: Json, key = '', isContainer = false): Json => {
    if (isList(node)) return node.map((one) => visit(one, '', containerLists.includes(key)));
    if (!isObject(node)) return node;
    return mapValues(node, (value, name) =>
      visit(isContainer && name === 'image' ? edit(value) : value, name),
    );
  };
  const existing = specs.map(withoutCreate);
  return items.map((item) => {
    const object = item.id.kind === 'CustomResourceDefinition' ? item.object : visit(item.object);
    return editFields(withObject(item, object as JsonObject), existing, edit);
  });
}
