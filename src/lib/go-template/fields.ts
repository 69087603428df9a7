/** Compiles `.name`, whose meaning depends on what the name finds in a value. */
import { goQuote } from '../go/text.ts';
import { zeroItemOf } from './builtins.ts';
import { type CallSite, type Linker, argumentCountOf, createLinker } from './calls.ts';
import type { Frame, Slot } from './frame.ts';
import {
  type GoMap,
  GoStruct,
  type Value,
  declaredTypeOf,
  getKey,
  isMap,
  typeNameOf,
} from './value.ts';

type Match = 'key' | 'missingKey' | 'field' | 'nil' | 'absent' | 'none';

function matchOf(value: Value, name: string): Match {
  if (isMap(value)) return getKey(value, name) === undefined ? 'missingKey' : 'key';
  if (value instanceof GoStruct && Object.hasOwn(value.fields, name)) return 'field';
  if (value === null) return 'nil';
  return value === undefined ? 'absent' : 'none';
}

type Rule = (frame: Frame, from: Slot, name: string) => Value;

const withoutArguments: Readonly<Record<Match, Rule>> = {
  key: (_, { value }, name) => (value as GoMap)[name],
  missingKey(frame, { value }, name) {
    const { missingKey } = frame.environment;
    if (missingKey === 'error') frame.fail(`map has no entry for key ${goQuote(name)}`);
    return missingKey === 'zero' ? zeroItemOf(value as GoMap) : undefined;
  },
  field: (_, { value }, name) => (value as GoStruct).fields[name],
  nil: (frame, _, name) =>
    frame.environment.missingKey === 'zero'
      ? frame.fail(`nil pointer evaluating interface {}.${name}`)
      : undefined,
  absent: () => undefined,
  none(frame, { value, holder }, name) {
    const type = holdsInterfaces(holder) ? 'interface {}' : typeNameOf(value);
    return frame.fail(`can't evaluate field ${name} in type ${type}`);
  },
};

const refuseKey: Rule = (frame, _, name) => frame.fail(`${name} is not a method but has arguments`);

const withArguments: typeof withoutArguments = {
  ...withoutArguments,
  key: refuseKey,
  missingKey: refuseKey,
  field: (frame, _, name) => frame.fail(`${name} has arguments but cannot be invoked as function`),
};

const holdsInterfaces = (holder: Value): boolean =>
  holder !== undefined &&
  !(holder instanceof GoStruct) &&
  !/\](string|int)$/.test(typeNameOf(holder));

export type Selector = (frame: Frame, from: Slot, piped: Value) => Value;

/** Compiles one field of an operand. A method of that name hides a key or a struct's field. */
export function compileField(name: string, site: CallSite): Selector {
  const rules = argumentCountOf(site) === 0 ? withoutArguments : withArguments;
  let link: Linker | undefined;
  return (frame, from, piped) => {
    const methods = declaredTypeOf(from.value)?.methods;
    const method = methods && Object.hasOwn(methods, name) && methods[name];
    if (!method) return rules[matchOf(from.value, name)](frame, from, name);
    link ??= createLinker(name, site);
    return link(method)(frame, method, piped);
  };
}
