/** Computes the values of pipelines. The rules are those of Go's text/template/exec.go. */
import { checkListLength, checkTextLength } from '../../kernel/limits.ts';
import { goQuote } from '../go/text.ts';
import { zeroItemOf } from './builtins.ts';
import { FunctionError, TemplateError } from './errors.ts';
import { type Frame, slotOf } from './frame.ts';
import { toParameter } from './parameters.ts';
import type { Command, Operand, Pipeline } from './tree.ts';
import {
  type FunctionTable,
  GoStruct,
  type TemplateFunction,
  type Value,
  declaredTypeOf,
  getKey,
  isMap,
  isNil,
  isTrue,
  typeNameOf,
} from './value.ts';

/** Returns a pipeline's value, and stores it in the pipeline's variables. */
export function evaluate(frame: Frame, { commands, targets, declares }: Pipeline): Value {
  const { budget, nesting } = frame.environment;
  budget.spend(commands.length);
  nesting.enter();
  let value: Value;
  for (const command of commands) {
    checkHead(frame, command);
    value = resolve(frame, command.head, command, value) ?? undefined;
  }
  for (const name of targets) {
    if (declares) frame.declare(name, slotOf(value));
    else frame.findVariable(name).slot = slotOf(value);
  }
  nesting.leave();
  return value;
}

const argumentCountOf = (command: Command | undefined): number =>
  command === undefined ? 0 : command.args.length + (command.isPiped ? 1 : 0);

/** Throws if a command's first operand cannot have that place, whatever the data. */
function checkHead(frame: Frame, command: Command): void {
  const { term, fields } = command.head;
  if (fields.length > 0 || term.kind === 'function') return;
  if (argumentCountOf(command) > 0) {
    const [shown, cited] = term.kind === 'group' ? [term.pipeline, frame.excerpt] : [term, term];
    frame.fail(`can't give argument to non-function ${shown.text}`, cited);
  }
  if (term.kind === 'nil') frame.fail('nil is not a command', term);
}

/**
 * Returns the value of an operand.
 * @param command the command that starts with the operand. The operand's last part gets its arguments.
 */
function resolve(frame: Frame, operand: Operand, command?: Command, piped?: Value): Value {
  const { term, fields } = operand;
  let remaining = fields.length;
  let value: Value = null;
  let holder: Value;
  frame.excerpt = term.kind === 'group' ? term.pipeline : operand;
  if (term.kind === 'dot') ({ value, holder } = frame.dot);
  else if (term.kind === 'variable') ({ value, holder } = frame.findVariable(term.text).slot);
  else if (term.kind === 'constant') value = term.value;
  else if (term.kind === 'group') value = evaluate(frame, term.pipeline);
  else if (term.kind === 'function') {
    frame.excerpt = term;
    value = call(
      frame,
      frame.environment.functions,
      term.text,
      remaining === 0 ? command : undefined,
      piped,
    );
  }
  for (const name of fields) {
    const caller = --remaining === 0 ? command : undefined;
    const methods = declaredTypeOf(value)?.methods;
    const next: Value =
      methods !== undefined && Object.hasOwn(methods, name)
        ? call(frame, methods, name, caller, piped)
        : readField(frame, value, holder, name, argumentCountOf(caller) > 0);
    holder = value;
    value = next;
  }
  return value;
}

/** Returns a key of a map or a field of a struct. @param holder the value that `value` came from. */
function readField(
  frame: Frame,
  value: Value,
  holder: Value,
  name: string,
  hasArguments: boolean,
): Value {
  const { missingKey } = frame.environment;
  if (isMap(value)) {
    if (hasArguments) frame.fail(`${name} is not a method but has arguments`);
    const item = getKey(value, name);
    if (item !== undefined || missingKey === 'invalid') return item;
    return missingKey === 'zero'
      ? zeroItemOf(value)
      : frame.fail(`map has no entry for key ${goQuote(name)}`);
  }
  if (value instanceof GoStruct && Object.hasOwn(value.fields, name))
    return hasArguments
      ? frame.fail(`${name} has arguments but cannot be invoked as function`)
      : value.fields[name];
  if (value === null && missingKey === 'zero')
    frame.fail(`nil pointer evaluating interface {}.${name}`);
  if (isNil(value)) return undefined;
  const type = holdsInterfaces(holder) ? 'interface {}' : typeNameOf(value);
  return frame.fail(`can't evaluate field ${name} in type ${type}`);
}

const holdsInterfaces = (holder: Value): boolean =>
  holder !== undefined &&
  !(holder instanceof GoStruct) &&
  !/\](string|int)$/.test(typeNameOf(holder));

/** Calls a function or a method with the arguments of a command, or with none. */
function call(
  frame: Frame,
  table: FunctionTable,
  name: string,
  command: Command | undefined,
  piped: Value,
): Value {
  const callee = table[name] as TemplateFunction;
  const { signature } = callee;
  const count = argumentCountOf(command);
  const repeats = signature.endsWith('*');
  const required = signature.length - (repeats ? 2 : 0);
  if (repeats ? count < required : count !== required) {
    const counts = repeats
      ? `at least ${required} got ${command?.args.length ?? 0}`
      : `${required} got ${count}`;
    frame.fail(`wrong number of args for ${name}: want ${counts}`);
  }

  const args: Value[] = [];
  for (let i = 0; i < count; i++) {
    const operand = command?.args[i];
    const value = operand === undefined ? piped : resolve(frame, operand);
    if (name === 'and' ? !isTrue(value) : name === 'or' && isTrue(value)) return value;
    const letter = signature.charAt(Math.min(i, required));
    args.push(payFor(frame, toParameter(frame, letter, value, operand?.term)));
  }
  try {
    return payFor(frame, callee.call(args));
  } catch (error) {
    if (!(error instanceof FunctionError || error instanceof TemplateError)) throw error;
    const reason = error instanceof TemplateError ? error.text : error.message;
    const cited = command?.head.fields.length === 0 ? command : command?.head;
    return frame.fail(`error calling ${name}: ${reason}`, cited, error);
  }
}

/** Spends steps for the size of a value, and returns the value. */
function payFor({ environment: { budget } }: Frame, value: Value): Value {
  if (typeof value === 'string') budget.spend(Math.floor(checkTextLength(value.length) / 128));
  else if (Array.isArray(value)) budget.spend(Math.floor(checkListLength(value.length) / 8));
  return value;
}
