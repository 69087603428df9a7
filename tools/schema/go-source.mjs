// Reads the declarations of Kubernetes' API types from Go source: names, types, tags and markers.
import { execFileSync } from 'node:child_process';

/** The repositories of github.com/kubernetes that declare types, with the files to read. */
const repositories = {
  api: /^(\w+)\/(v\d\w*)\/types(_\w+)?\.go$/,
  apimachinery: /^pkg\/apis\/(meta)\/(v1)\/(types|group_version)\.go$/,
  'apiextensions-apiserver': /^pkg\/apis\/(apiextensions)\/(v1)\/types(_jsonschema)?\.go$/,
  'kube-aggregator': /^pkg\/apis\/(apiregistration)\/(v1)\/types\.go$/,
};

/**
 * Returns the types at a git revision, by names such as `core.v1.Pod`. A struct has `fields`, and
 * any other type has an `underlying` type and the `values` of its constants.
 * @param clones the path of the clones, with `%` for a repository's name.
 * @param revisions a tag, or a commit for each repository.
 */
export function readGoTypes(clones, revisions) {
  const files = [];
  for (const [repository, pattern] of Object.entries(repositories)) {
    const revision = revisions[repository] ?? revisions;
    const git = (...words) =>
      execFileSync('git', ['-C', clones.replace('%', repository), ...words], {
        encoding: 'utf8',
        maxBuffer: 1e8,
      });
    for (const path of git('ls-tree', '-r', '--name-only', revision).split('\n')) {
      const [, folder, version] = pattern.exec(path) ?? [];
      if (folder === undefined || /_(test|generated)\.go$/.test(path)) continue;
      const register = git('show', `${revision}:${path.replace(/\w+\.go$/, 'register.go')}`);
      const pack = {
        name: `${folder}.${version}`,
        version,
        group: /GroupName = "(.*)"/.exec(register)[1],
      };
      files.push({ text: git('show', `${revision}:${path}`), pack });
    }
  }
  const types = new Map();
  for (const { text, pack } of files) readDeclarations(text, pack, types);
  readConstants(files, types);
  return types;
}

function readDeclarations(text, pack, types) {
  const imports = new Map();
  for (const [, alias, folder, version] of text.matchAll(/(\w*) ?"k8s\.io\/.*\/(\w+)\/(v\d\w*)"/g))
    imports.set(alias || version, `${folder}.${version}`);
  const qualify = (type) =>
    type.replace(/(?:(\w+)\.)?\b([A-Z]\w*)/g, (_, alias, name) =>
      alias === undefined ? `${pack.name}.${name}` : `${imports.get(alias) ?? alias}.${name}`,
    );
  let markers = {};
  let fields;
  for (const line of text.split('\n')) {
    const marker = /^\s*\/\/ ?\+([\w:-]+)(?:=(\S*))?/.exec(line.trimEnd());
    if (marker) (markers[marker[1]] ??= []).push(marker[2] ?? '');
    if (/^\s*(\/\/|$)/.test(line)) continue;
    const [, name, underlying] = /^type (\w+) (?:= )?([\w.[\]*]+)/.exec(line) ?? [];
    const field = /^\s+(?:(\w+)\s+)?([\w.[\]*]+)\s+`(.*)`/.exec(line);
    if (underlying === 'struct') {
      fields = [];
      types.set(`${pack.name}.${name}`, { pack, markers, fields });
    } else if (underlying !== undefined) {
      const values = [];
      types.set(`${pack.name}.${name}`, { pack, markers, underlying: qualify(underlying), values });
    } else if (field) {
      const tags = Object.fromEntries(
        [...field[3].matchAll(/(\w+):"([^"]*)"/g)].map((tag) => tag.slice(1)),
      );
      const [key, ...options] = (tags.json ?? '-').split(',');
      fields.push({ goName: field[1], key, options, type: qualify(field[2]), tags, markers });
    }
    markers = {};
  }
}

/** Adds the constants of files to their types. Go writes `A T = "a"`, `A = T("a")` or `A = T(B)`. */
function readConstants(files, types) {
  const pattern = /^(?:const|\t) ?(\w+) +(?:(\w+) += |= (\w+)\()(?:"([^"]*)"|(?:\w+\.)?(\w+))/gm;
  const constants = files.flatMap(({ text, pack }) =>
    [...text.matchAll(pattern)].map(([, name, declared, converted, value, other]) => ({
      type: `${pack.name}.${declared ?? converted}`,
      name,
      value,
      other,
    })),
  );
  for (const { type, value, other } of constants)
    types.get(type)?.values?.push(value ?? constants.find(({ name }) => name === other)?.value);
}
