/** Arguments of kubectl that have a format of their own. */
import { kinds } from '../../../api/kinds/index.ts';
import { childOf, fieldsOf, type Schema, schemaOf } from '../../../api/schema.ts';
import type { Service } from '../../../api/types.gen.ts';
import { flagOf } from '../arguments.ts';
import { insertBefore, replaceSpan, splitWord } from '../command-line.ts';
import {
  checkWord,
  type CommandFinding,
  errorOf,
  type Invocation,
  isConfirmed,
} from '../invocation.ts';
import { findObject, type Scope, typeNamed } from '../kubectl-scope.ts';
import { only } from '../near-miss.ts';

/** Subcommands, their errors, and the format that each error asks for. */
const formats: readonly (readonly [verb: RegExp, error: RegExp, form: string])[] = [
  [/binding|subject/, /serviceaccount must be </, '--serviceaccount=NAMESPACE:NAME'],
  [/ingress/, /should be in format host/, '--rule="HOST/PATH=SERVICE:PORT"'],
  [/create cronjob/, /expected exactly 5 fields/, '--schedule="MINUTE HOUR DAY MONTH WEEKDAY"'],
  [/taint/, /invalid taint spec|at least one taint update/, 'KEY=VALUE:EFFECT'],
  [/explain/, /accept only this format/, 'TYPE.FIELD.FIELD'],
  [/get|delete|describe/, /name cannot be provided when a selector/, 'TYPE -l KEY=VALUE,KEY=VALUE'],
];

export function checkFormats(invocation: Invocation): CommandFinding | undefined {
  const { verb, args, line } = invocation;
  const [, , form] =
    formats.find(([verbs, error]) => verbs.test(verb) && errorOf(invocation, error)) ?? [];
  if (form !== undefined) return { problem: { is: 'format', form } };
  const patch = flagOf(invocation, 'patch')?.value;
  const json = patch ? line.slice(patch.from, patch.to).replace(/^"(.*)"$/, '$1') : '';
  if (patch && /^[[{]+"[^'$]*[\]}]$/.test(json) && isConfirmed(invocation))
    return { problem: { is: 'unquotedJson' }, corrected: replaceSpan(line, patch, `'${json}'`) };
  const image = flagOf(invocation, 'image')?.value;
  const lowered = image?.text.replace(/^[^:]*/, (name) => name.toLowerCase()) ?? '';
  if (image?.isLiteral && lowered !== image.text && errorOf(invocation, /Invalid image name/))
    return { problem: { is: 'imageCase' }, corrected: replaceSpan(line, image, lowered) };
  const [, pair] = args;
  if (
    verb === 'get' &&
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
