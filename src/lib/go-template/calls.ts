/** Compiles the calls of functions and methods. */
import { checkListLength, checkTextLength } from '../../kernel/limits.ts';
import { FunctionError, TemplateError } from './errors.ts';
import type { Frame } from './frame.ts';
import { toParameter } from './parameters.ts';
import type { Excerpt, Term } from './tree.ts';
import { type TemplateFunction, type Value, isTrue } from './value.ts';

/** A compiled part of a pipeline. `piped` is the previous command's value. */
export type Code = (frame: Frame, piped?: Value) => Value;

interface Argument {
  readonly code: Code;
  readonly term: Term | undefined;
}

/** The facts about a call that its syntax gives. */
export interface CallSite {
  readonly written: readonly Argument[];
  readonly isPiped: boolean;
  /** The place that the callee's own error cites, if not the frame's. */
  readonly cited: Excerpt | undefined;
}

export const argumentCountOf = ({ written, isPiped }: CallSite): number =>
  written.length + Number(isPiped);

type LinkedCall = (frame: Frame, callee: TemplateFunction, piped: Value) => Value;

/** A linker returns the code that calls a callee from one site. */
export type Linker = (callee: TemplateFunction) => LinkedCall;

/** Creates a site's linker. The callee can differ between runs, so a new signature is linked again. */
export function createLinker(name: string, site: CallSite): Linker {
  let linked: { readonly signature: string; readonly call: LinkedCall } | undefined;
  return ({ signature }) => {
    if (linked?.signature !== signature) linked = { signature, call: link(name, site, signature) };
    return linked.call;
  };
}

const pipedArgument: Argument = { code: (_, piped) => piped, term: undefined };

/** The tests for an argument that is at once the result of its call. */
const decidingTests = new Map<string, (value: Value) => boolean>([
  ['and', (value) => !isTrue(value)],
  ['or', isTrue],
]);

/** Pairs a site's arguments with a signature's parameters. If they do not fit, the call will fail. */
function link(name: string, site: CallSite, signature: string): LinkedCall {
  const { written, isPiped, cited } = site;
  const inputs = isPiped ? [...written, pipedArgument] : written;
  const repeated = signature.endsWith('*') ? signature.slice(-2, -1) : '';
  const required = repeated ? signature.slice(0, -2) : signature;
  const letters = required.padEnd(inputs.length, repeated);
  if (letters.length !== inputs.length) {
    const counts = repeated
      ? `at least ${required.length} got ${written.length}`
      : `${required.length} got ${inputs.length}`;
    return (frame) => frame.fail(`wrong number of args for ${name}: want ${counts}`);
  }
  const decides = decidingTests.get(name);
  return (frame, callee, piped) => {
    const values: Value[] = [];
    for (let i = 0; i < inputs.length; i++) {
      const { code, term } = inputs[i] as Argument;
      const value = code(frame, piped);
      if (decides?.(value)) return value;
      values.push(payFor(frame, toParameter(frame, letters.charAt(i), value, term)));
    }
    try {
      return payFor(frame, callee.call(values));
    } catch (error) {
      if (!(error instanceof FunctionError || error instanceof TemplateError)) throw error;
      const reason = error instanceof TemplateError ? error.text : error.message;
      return frame.fail(`error calling ${name}: ${reason}`, cited, error);
    }
  };
}

/** Spends steps for the size of a value, and returns the value. */
function payFor({ environment: { budget } }: Frame, value: Value): Value {
  if (typeof value === 'string') budget.spend(Math.floor(checkTextLength(value.length) / 128));
  else if (Array.isArray(value)) budget.spend(Math.floor(checkListLength(value.length) / 8));
  return value;
}
