/**
 * The module `virtual:descriptions`: the descriptions of the API's fields. They are the doc comments
 * of two pinned packages, completed by src/api/schema/own-descriptions.yaml. This file is plain
 * JavaScript, because the loader for TypeScript files (tools/strip-types.mjs) imports it too.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';

const root = fileURLToPath(new URL('..', import.meta.url));
const read = (...path) => readFileSync(join(...path), 'utf8');
const packageFolder = (name) => join(root, 'node_modules', name);

/** These have the oldest release's texts in full, with line breaks and the values of enumerations. */
const modelPackages = ['kubernetes-models', '@kubernetes-models/apimachinery'].map(packageFolder);
/** The official client is newer, but has no text for a field whose type is an object. */
const clientPackage = packageFolder('@kubernetes/client-node');
const clientRelease = '1.34';

export const descriptionsId = 'virtual:descriptions';
/** The folders of the packages whose texts the module contains. */
export const describingPackages = [...modelPackages, clientPackage];

/** Returns the doc comments of a declaration file by field. The type's own comment is at `''`. */
function commentsOf(source) {
  const pattern = /\/\*\*\n((?: *\*(?: .*)?\n)+) *\*\/\n {0,4}(?:export|["']([^"']+)["']\??:)/g;
  const comments = [...source.matchAll(pattern)].map(([, text, field = '']) => [
    field.replace(/^_/, ''),
    text.replace(/^ *\* ?/gm, '').slice(0, -1),
  ]);
  return Object.fromEntries(comments.reverse());
}

/** Returns the models' comments, by names such as `corev1pod`. */
function readModels() {
  const models = new Map();
  for (const folder of modelPackages) {
    for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
      if (!/(^|[\\/])v\d[\\/][A-Z]\w+\.d\.ts$/.test(file)) continue;
      const source = read(folder, file).replace(
        /\\(?=\*)|(?<=\*)\\(?=\/)|^ *\* @deprecated\n/gm,
        '',
      );
      const name = / as IoK8s(?:\w+PkgApis|Api)(\w+)/.exec(source)?.[1] ?? '';
      models.set(name.toLowerCase(), commentsOf(source));
    }
  }
  return models;
}

/** Returns the client's comments. A kind that became stable later has those of an earlier version. */
function readClient(definition) {
  const [group, version, type] = definition
    .split('.')
    .map((part) => part[0].toUpperCase() + part.slice(1));
  const file = [group + version, version, 'V1beta1', 'V1alpha3', 'V1alpha1']
    .map((prefix) => join(clientPackage, 'dist/gen/models', `${prefix}${type}.d.ts`))
    .find((path) => existsSync(path));
  if (file === undefined) return {};
  // The client's generator escapes quotes, and turns each line break into a space.
  const unescape = (text) => text.replace(/\\(["'\\])/g, '$1').replace(/(?<=[.:]) {2,}/g, '\n\n');
  const source = read(file).replace(/^[^]*?\*\//, '');
  return Object.fromEntries(
    Object.entries(commentsOf(source)).map(([field, text]) => [field, unescape(text)]),
  );
}

const standardTexts = {
  metadata: 'The name, labels and other metadata.',
  spec: 'The desired state.',
  status: 'The observed state.',
};

const wordsOf = (text) => text.replace(/\W|_/g, '');

/** Adds the client's texts for new fields, and for those whose wording has changed. */
function withClientTexts(modelTexts, clientTexts, fields) {
  const texts = { ...modelTexts };
  for (const [field, newer] of Object.entries(clientTexts)) {
    // For IntOrString and similar types, the client describes the type in place of the field.
    if (!(field in fields) || /^[xma]$/.test(fields[field])) continue;
    const [older, values = ''] = texts[field]?.split(/(?=\n\nPossible enum values:)/) ?? [];
    if (older === undefined) texts[field] = newer;
    else if (wordsOf(older) !== wordsOf(newer)) texts[`${field}@${clientRelease}`] = newer + values;
  }
  return texts;
}

/** Returns the texts by definition and field, in the format of src/api/schema/descriptions.ts. */
export function readDescriptions() {
  const history = JSON.parse(read(root, 'src/api/schema/structure.json'));
  const own = parse(read(root, 'src/api/schema/own-descriptions.yaml'));
  const models = readModels();
  const all = { ...own };
  /** Each definition's fields in any release, with the codes of their types. */
  const definitions = {};
  for (const [name, fields] of Object.values(history).flatMap(Object.entries)) {
    definitions[name] ??= { '': '' };
    for (const [key, text] of Object.entries(fields))
      definitions[name][key.replace('*', '')] ??= String(text).split(';')[0];
  }
  for (const [name, fields] of Object.entries(definitions)) {
    const older = models.get(name.replaceAll('.', '').toLowerCase());
    all[name] = { ...withClientTexts(older, readClient(name), fields), ...own[name] };
  }
  for (const [name, fields] of Object.entries(definitions)) {
    // A later field without a text gets the first sentence about its type.
    for (const [field, type] of Object.entries(fields)) {
      if (!type.startsWith('@') || field in (Object.values(history)[0][name] ?? {})) continue;
      all[name][field] ??= standardTexts[field] ?? all[type.slice(1)]['']?.split(/(?<=\.)\s/)[0];
    }
  }
  return all;
}

let code;

/** Returns the module's code. It parses the texts when they are first needed. */
export const descriptionsModule = () =>
  (code ??= `let parsed;
export const descriptions = () => (parsed ??= JSON.parse(${JSON.stringify(JSON.stringify(readDescriptions()))}));`);

/** @returns {import('vite').Plugin} */
export const descriptions = () => ({
  name: 'descriptions',
  resolveId: { filter: { id: /^virtual:descriptions$/ }, handler: (id) => `\0${id}` },
  load: { filter: { id: /virtual:descriptions$/ }, handler: descriptionsModule },
});
