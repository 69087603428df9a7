// Generates src/api/schema/*.json and src/api/types.gen.ts from the Go types of every release.
//
//   node tools/schema/generate.mjs CLONES/%
//
// `%` stands for the clones of api, apimachinery, apiextensions-apiserver and kube-aggregator, all
// from github.com/kubernetes. Only facts are taken from them: no comments and no code.
import { writeFileSync } from 'node:fs';
import { readGoTypes } from './go-source.mjs';
import { podStructsOf } from './pod-structs.mjs';
import { protobufOf } from './protobuf.mjs';
import { sortKeys, structureOf } from './structure.mjs';
import { typeScriptOf } from './typescript.mjs';

/** Each release's git revision, oldest first. The last commits are from July 2026. */
const revisions = [
  ['1.33', 'v0.33.1'],
  ['1.34', 'v0.34.3'],
  ['1.35', 'v0.35.0'],
  ['1.36', 'v0.36.0'],
  [
    '1.37',
    {
      api: '10b39a39b',
      apimachinery: 'eed236ce',
      'apiextensions-apiserver': '1aa2717a5',
      'kube-aggregator': '232ca687',
    },
  ],
];

const clones = process.argv[2];
if (!clones?.includes('%')) {
  console.error('usage: node tools/schema/generate.mjs CLONES/%');
  process.exit(2);
}

/** Returns the fields that differ between two structures. Null stands for a removed field. */
function changesBetween(before, after) {
  const changes = {};
  for (const [name, fields] of Object.entries(after)) {
    const changed = Object.keys({ ...before[name], ...fields })
      .filter((key) => before[name]?.[key] !== fields[key])
      .map((key) => [key, fields[key] ?? null]);
    if (changed.length > 0 || !(name in before)) changes[name] = Object.fromEntries(changed);
  }
  return changes;
}

/** Returns every field of any release. One that was added to an older type is optional. */
function unionOf(structures) {
  const union = {};
  for (const [name, fields] of structures.flatMap(Object.entries)) {
    const known = union[name] ?? fields;
    const added = Object.entries(fields)
      .map(([key, text]) => [key.replace('*', ''), String(text).split(';')[0]])
      .filter(([key]) => !(key in known || `${key}*` in known));
    union[name] = sortKeys({ ...known, ...Object.fromEntries(added) });
  }
  return union;
}

/** Formats a record as JSON with one line for each entry. */
const lines = (record, format = JSON.stringify) =>
  `{\n${Object.entries(record)
    .map(([name, value]) => `"${name}":${format(value)}`)
    .join(',\n')}\n}`;
const write = (name, text) =>
  writeFileSync(new URL(`../../src/api/${name}`, import.meta.url), `${text.trimEnd()}\n`);

const changedEntries = (before, after) =>
  Object.fromEntries(Object.entries(after).filter(([name, text]) => before[name] !== text));

/** Formats the first release's data, and what each later release changed. */
function historyOf(data, compare) {
  const changes = revisions.map(([minor], i) => [minor, compare(data[i - 1] ?? {}, data[i])]);
  return lines(Object.fromEntries(changes), lines);
}

const goTypes = revisions.map(([, revision]) => readGoTypes(clones, revision));
const structures = goTypes.map(structureOf);
const union = unionOf(structures);
write('schema/structure.json', historyOf(structures, changesBetween));
write('schema/pod-structs.json', historyOf(goTypes.map(podStructsOf), changedEntries));
write('schema/protobuf-fields.json', lines(protobufOf(goTypes, union)));
write('types.gen.ts', typeScriptOf(union));
