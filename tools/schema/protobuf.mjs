// Lists the protobuf fields of the stable types as {message: "NUMBER FLAGS NAME TYPE;…"}.
//
// FLAGS: `*` pointer, `[` list, `{` map, `w` a list in a message of its own, `~` its fields are the
// parent's, `!` written even when zero. TYPE: s text, i integer, b boolean, y bytes, d double, or
// the name of a message.
import { sortKeys } from './structure.mjs';

const knownTypes = {
  string: 's',
  bool: 'b',
  int32: 'i',
  int64: 'i',
  float64: 'd',
  '[]byte': 'y',
  'types.UID': 's',
  'types.NodeName': 's',
  'meta.v1.Time': 'Time',
  'meta.v1.MicroTime': 'MicroTime',
  'meta.v1.FieldsV1': 'meta/v1.FieldsV1',
  'resource.Quantity': 'Quantity',
  'intstr.IntOrString': 'IntOrString',
  'runtime.RawExtension': 'RawExtension',
};

/** Returns a type's flags and its name. */
function shapeOf(type, types, isInMap = false) {
  if (type in knownTypes) return ['', knownTypes[type]];
  const [, prefix, inner] = /^(\*|\[\]|map\[[\w.]+\])(.*)/.exec(type) ?? [];
  if (inner !== undefined) {
    const flag = prefix.startsWith('map') ? '{' : prefix[0];
    const [flags, name] = shapeOf(inner, types, flag === '{');
    return [flag + flags, name];
  }
  const { underlying } = types.get(type);
  if (underlying === undefined) return ['', type.replace('.', '/')];
  const [flags, name] = shapeOf(underlying, types);
  return [flags.replace(/^\[/, isInMap ? 'w' : '[w'), name];
}

/** Returns the messages of all releases. Kubernetes never reuses a field's number. */
export function protobufOf(releases, definitions) {
  const messages = {};
  const isWanted = (name) =>
    !/^(api\w+|admission)\./.test(name) && (name in definitions || /\.v\d\./.test(name));
  for (const types of releases) {
    for (const [name, { fields }] of types) {
      if (fields === undefined || !isWanted(name)) continue;
      const isOlder = name in messages;
      const message = (messages[name] ??= new Map());
      for (const { key, options, type, tags } of fields) {
        const number = tags.protobuf?.split(',')[1];
        if (number === undefined || message.has(number)) continue;
        const [shape, typeName] = shapeOf(type, types);
        // A later field counts as a pointer, so that an older release's objects do not get it.
        const flags = [
          key === '' && '~',
          !options.includes('omitempty') && '!',
          shape || (isOlder && '*'),
        ];
        message.set(number, `${number} ${flags.filter(Boolean).join('')} ${key} ${typeName}`);
      }
    }
  }
  const entries = Object.entries(messages).map(([name, fields]) => [
    name.replace('.', '/'),
    [...fields.values()].join(';'),
  ]);
  return sortKeys(Object.fromEntries(entries));
}
