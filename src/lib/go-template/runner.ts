/** Runs parsed templates. The rules are those of Go's text/template/exec.go. */
import { checkListLength, checkTextLength } from '../../kernel/limits.ts';
import { goQuote } from '../go/text.ts';
import { evaluate } from './evaluate.ts';
import { formatValue } from './format.ts';
import { type Environment, Frame, type Slot, slotOf } from './frame.ts';
import type { Block, Invocation, Jump, Statement, Template } from './tree.ts';
import { GoInt, type Value, integerOf, isMap, isTrue, sortedKeys } from './value.ts';

export type { Environment } from './frame.ts';

/** Returns a template's output. Throws a TemplateError or a LimitError. */
export function execute(template: Template, data: Value, environment: Environment): string {
  const frame = new Frame(template, data, environment);
  runBody(frame, template.body, frame.dot);
  return frame.output;
}

/** Runs statements in a scope of their own. Returns the jump that ended them early. */
function runBody(frame: Frame, body: readonly Statement[], dot: Slot): Jump | undefined {
  const { environment, variables, dot: outerDot } = frame;
  environment.budget.spend(1 + body.length);
  environment.nesting.enter();
  frame.dot = dot;
  let jump: Jump | undefined;
  for (const statement of body) {
    if (typeof statement === 'string') frame.output += statement;
    else if (statement.kind === 'action') {
      const value = evaluate(frame, statement.pipeline);
      if (statement.pipeline.targets.length > 0) continue;
      const text = formatValue(value ?? '<no value>');
      checkTextLength(frame.output.length + text.length);
      frame.output += text;
    } else if (statement.kind === 'invocation') frame.output += invoke(frame, statement);
    else jump = statement.kind === 'jump' ? statement.jump : runBlock(frame, statement);
    checkTextLength(frame.output.length);
    if (jump !== undefined) break;
  }
  frame.dot = outerDot;
  frame.variables = variables;
  environment.nesting.leave();
  return jump;
}

function invoke(frame: Frame, invocation: Invocation): string {
  const { name, pipeline } = invocation;
  frame.cite(invocation);
  return execute(
    frame.environment.findTemplate(name) ?? frame.fail(`template ${goQuote(name)} not defined`),
    pipeline && evaluate(frame, pipeline),
    frame.environment,
  );
}

/** Runs a block's body as often as its value says, or its else branch if that is never. */
function runBlock(frame: Frame, { kind, pipeline, body, otherwise }: Block): Jump | undefined {
  const { variables, dot } = frame;
  const { targets } = pipeline;
  const value = evaluate(frame, pipeline);
  const sequence = kind === 'range' ? sequenceOf(frame, value, targets.length > 1) : undefined;
  let jump: Jump | undefined;
  if (sequence ? sequence.length <= 0 : !isTrue(value)) jump = runBody(frame, otherwise, dot);
  else if (sequence === undefined)
    jump = runBody(frame, body, kind === 'with' ? slotOf(value) : dot);
  else {
    const [item, key] = targets.map((name) => frame.findVariable(name)).reverse();
    for (let i = 0; i < sequence.length; i++) {
      const slot = sequence.itemAt(i);
      if (key) key.slot = slotOf(sequence.keys?.[i] ?? new GoInt(i));
      if (item) item.slot = slot;
      if (runBody(frame, body, slot) === 'break') break;
    }
  }
  frame.variables = variables;
  return jump;
}

/** The items of a `range`. Each is read in its turn, since the body may change it. */
interface Sequence {
  readonly length: number;
  readonly keys?: readonly string[];
  readonly itemAt: (index: number) => Slot;
}

function sequenceOf(frame: Frame, value: Value = [], needsKeys = false): Sequence {
  if (Array.isArray(value)) return { length: value.length, itemAt: (i) => slotOf(value[i], value) };
  if (isMap(value)) {
    const keys = sortedKeys(value);
    return { length: keys.length, keys, itemAt: (i) => slotOf(value[keys[i] as string], value) };
  }
  const count = integerOf(value) ?? frame.fail(`range can't iterate over ${formatValue(value)}`);
  if (needsKeys) frame.fail(`can't use ${count} to iterate over more than one variable`);
  return {
    length: checkListLength(Number(count)),
    itemAt: (i) => slotOf(typeof value === 'bigint' ? BigInt(i) : new GoInt(i)),
  };
}
