// Lists the Go structs of a Pod template in the format of src/api/go/structs.ts.

const localName = (type) => type.replaceAll('core.v1.', '').replaceAll('meta.v1.', 'v1.');

function fieldText({ goName, key, type }) {
  const name = goName ?? type.split('.').at(-1);
  const usualKey = name.replace(/^[A-Z]+(?![a-z])|^[A-Z]/, (start) => start.toLowerCase());
  const head = key === '' ? `^${name}` : key === usualKey ? name : `${name}=${key}`;
  return type === 'string' ? head : `${head} ${localName(type)}`;
}

export function podStructsOf(types) {
  const structs = {};
  const names = new Set(['core.v1.PodTemplateSpec']);
  for (const name of names) {
    const fields = types.get(name)?.fields;
    if (fields === undefined || name === 'meta.v1.ManagedFieldsEntry') continue;
    structs[localName(name)] = fields.map(fieldText).join(', ');
    for (const { type } of fields) names.add(/[\w.]+$/.exec(type)[0]);
  }
  return structs;
}
