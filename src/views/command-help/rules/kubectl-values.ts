/** Arguments of kubectl that have a format of their own. */
import { kinds } from '../../../api/kinds/index.ts';
import { childOf, fieldsOf, type Schema, schemaOf } from '../../../api/schema.ts';
import type { Service } from '../../../api/types.gen.ts';
import { flagOf } from '../arguments.ts';
import { insertBefore, removeWord, replaceSpan, splitWord } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
} from '../invocation.ts';
import { findObject, type Scope, typeNamed } from '../kubectl-scope.ts';
import { only } from '../only.ts';

/** Subcommands, their errors, and the format that each error asks for. */
const formats: readonly (readonly [verb: RegExp, error: RegExp, form: string])[] = [
  [/binding|subject/, /serviceaccount must be </, '--serviceaccount=NAMESPACE:NAME'],
  [/ingress/, /should be in format host/, '--rule="HOST/PATH=SERVICE:PORT"'],
  [/create cronjob/, /expected exactly 5 fields/, '--schedule="MINUTE HOUR DAY MONTH WEEKDAY"'],
  [/events/, /--for must be in resource/, '--for TYPE/NAME'],
  [/explain/, /accept only this format/, 'TYPE.FIELD.FIELD'],
  [/get|delete|describe/, /name cannot be provided when a selector/, 'TYPE -l KEY=VALUE,KEY=VALUE'],
];

export function checkFormats(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, line } = invocation;
  const [, , form] =
    formats.find(([verbs, error]) => verbs.test(verb) && errorOf(invocation, error)) ?? [];
  if (form !== undefined) return { problem: { is: 'format', form } };
  if (errorOf(invocation, /invalid taint spec|at least one taint update/))
    return { problem: { is: 'taintForm' } };
  const patch = flagOf(invocation, 'patch')?.value;
  const json = patch ? line.slice(patch.from, patch.to).replace(/^"(.*)"$/, '$1') : '';
  if (patch && /^[[{]+"[^'$]*[\]}]$/.test(json) && isConfirmed(invocation))
    return { problem: { is: 'unquotedJson' }, corrected: replaceSpan(line, patch, `'${json}'`) };
  const image = flagOf(invocation, 'image')?.value;
  const lowered = image?.text.replace(/^[^:]*/, (name) => name.toLowerCase()) ?? '';
  if (image?.isLiteral && lowered !== image.text && errorOf(invocation, /invalid image name/i))
    return { problem: { is: 'imageCase' }, corrected: replaceSpan(line, image, lowered) };
  const [, pair] = args;
  if (
    /^(get|describe|delete)$/.test(verb) &&
    pair?.text.includes('=') &&
    isConfirmed(invocation, `"${pair.text}" not found`)
  )
    return {
      problem: { is: 'missingWord', word: '-l', before: pair.text },
      corrected: insertBefore(line, pair, '-l '),
    };
  return undefined;
}

export function checkExplainedField(invocation: Invocation): CommandFinding | undefined {
  const {
    verb,
    args: [path],
    line,
  } = invocation;
  if (verb !== 'explain' || !path || !isConfirmed(invocation, /field ".*" does not exist/))
    return undefined;
  const [typeWord, ...fields] = splitWord(line, path, '.');
  const type = typeNamed(kinds, typeWord?.text ?? '');
  const kind = kinds.find((each) => each === type);
  let schema: Schema | undefined = kind && schemaOf(kind.schema);
  for (const field of fields) {
    const parent: Schema | undefined = schema?.type === 'list' ? schema.item : schema;
    if (parent?.type !== 'object') return undefined;
    schema = childOf(parent, field.text);
    if (schema === undefined)
      return checkWord(
        invocation,
        'field',
        field,
        [...fieldsOf(parent).keys()],
        `kubectl explain ${line.slice(path.from, field.from - 1)}`,
      );
  }
  return undefined;
}

export function checkForwardedPort(
  invocation: Invocation,
  scope: Scope,
): CommandFinding | undefined {
  const { args, line } = invocation;
  const [name = '', port] =
    errorOf(invocation, /Service (\S+) does not have a service port (\d+)/) ?? [];
  const word = args.find(({ text }) => text.split(':').at(-1) === port);
  if (word === undefined || port === undefined) return undefined;
  const ports = findObject<Service>(scope, 'Service', name)?.spec?.ports?.map((each) =>
    String(each.port),
  );
  if (ports === undefined || ports.includes(port)) return undefined;
  const single = only(ports);
  return {
    problem: { is: 'forwardedPort', name, ports },
    corrected: single && replaceSpan(line, word, `${word.text.split(':')[0]}:${single}`),
    revealsState: true,
  };
}

/** Notices `kubectl run pod web`, which succeeds, but not as it was meant. */
export function checkRunName(
  { verb, args, last }: Invocation,
  scope: Scope,
): CommandFinding | undefined {
  const [name = '', meant] = args.map(({ text }) => text);
  const isCreated =
    verb === 'run' && last.output === `pod/${name} created\n` && findObject(scope, 'Pod', name);
  return isCreated && meant && /^(po|pods?|deploy(ment)?)$/.test(name)
    ? { problem: { is: 'typeAsName', name, meant } }
    : undefined;
}

/** Notices a filter that is given twice, of which kubectl silently uses the last. */
export function checkRepeatedFlag(invocation: Invocation): CommandFinding | undefined {
  const { flags, line, verb, last, isCorrected } = invocation;
  if (last.hasFailed && !isCorrected) return undefined;
  for (const name of ['selector', 'field-selector', 'labels', 'namespace']) {
    const given = flags.flatMap((flag) =>
      flag.name === name && flag.value?.isLiteral ? [{ word: flag.word, value: flag.value }] : [],
    );
    const texts = given.map(({ value }) => value.text);
    const [first, ...others] = given;
    if (first === undefined || new Set(texts).size < 2) continue;
    // No object has two values for one key.
    const canJoin =
      name !== 'namespace' &&
      new Set(texts.map((text) => text.split('=')[0])).size === texts.length;
    const joined = canJoin ? texts.join(',') : '';
    const flag = /^--[\w-]+|^-\w/.exec(first.word.text)?.[0] ?? '';
    const shortened = others.reduceRight(
      (rest, { word, value }) =>
        removeWord(rest, { from: word.from, to: Math.max(word.to, value.to) }),
      line,
    );
    return {
      problem: { is: 'repeatedFlag', flag, used: texts.at(-1) ?? '', joined },
      corrected:
        verb === 'get' && /^[\w=,./-]+$/.test(joined)
          ? replaceSpan(shortened, first.value, joined)
          : undefined,
    };
  }
  return undefined;
}

/** Explains an `apiVersion` among the arguments, and a type that is given twice. */
export function checkTypeForm(
  invocation: Invocation,
  { types }: Scope,
): CommandFinding | undefined {
  const { args, line } = invocation;
  const [first, second] = args;
  if (
    !first ||
    !second ||
    !isConfirmed(
      invocation,
      /no need to specify a resource type|have a resource type|resource\/name form/,
    )
  )
    return undefined;
  const version = [first, second].find(
    ({ text }) =>
      /^([\w.]+\/)?v\d+((alpha|beta)\d+)?$/.test(text) &&
      !typeNamed(types, text.split(/[/.]/)[0] ?? ''),
  );
  const type = typeNamed(types, (version === first ? second : first).text);
  if (type === undefined) return undefined;
  if (version !== undefined)
    return {
      problem: { is: 'versionAsType', typed: version.text },
      corrected: removeWord(line, version),
    };
  const [prefix = '', name] = second.text.split('/');
  return name !== undefined && typeNamed(types, prefix) === type
    ? { problem: { is: 'extraWord', typed: first.text }, corrected: removeWord(line, first) }
    : undefined;
}
