/**
 * Computes the values of pipelines. At its first run, a pipeline is compiled to closures. They hold
 * only what the syntax decides, so all environments and nested runs share them.
 *
 * Helm's 300 levels of nesting must fit in a small stack (see kernel/limits.ts). So the closures
 * call each other directly, and loop by index, which takes less stack than `for…of`.
 */
import { type CallSite, type Code, argumentCountOf, createLinker } from './calls.ts';
import { type Selector, compileField } from './fields.ts';
import { type Frame, type Slot, slotOf } from './frame.ts';
import type { Command, Operand, Pipeline, Term } from './tree.ts';
import type { TemplateFunction, Value } from './value.ts';

const compiled = new WeakMap<Pipeline, Code>();

export const evaluate = (frame: Frame, pipeline: Pipeline): Value => codeOf(pipeline)(frame);

function codeOf(pipeline: Pipeline): Code {
  let code = compiled.get(pipeline);
  if (code === undefined) compiled.set(pipeline, (code = compilePipeline(pipeline)));
  return code;
}

function compilePipeline({ commands, targets, declares }: Pipeline): Code {
  const stages = commands.map(compileCommand);
  const compute: Code = (frame) => {
    const { budget, nesting } = frame.environment;
    budget.spend(stages.length);
    nesting.enter();
    let value: Value;
    for (let i = 0; i < stages.length; i++) value = (stages[i] as Code)(frame, value) ?? undefined;
    nesting.leave();
    return value;
  };
  return targets.reduce(declares ? withDeclaration : withAssignment, compute);
}

const withDeclaration =
  (code: Code, name: string): Code =>
  (frame) => {
    const value = code(frame);
    frame.declare(name, slotOf(value));
    return value;
  };

const withAssignment =
  (code: Code, name: string): Code =>
  (frame) => {
    const value = code(frame);
    frame.findVariable(name).slot = slotOf(value);
    return value;
  };

/** Compiles a command. One that is wrong whatever the data still fails only when it runs. */
function compileCommand(command: Command): Code {
  const { head, args, isPiped } = command;
  const { term, fields } = head;
  const site: CallSite = {
    written: args.map((arg) => ({ code: compileOperand(arg, noArguments), term: arg.term })),
    isPiped,
    cited: fields.length === 0 ? command : head,
  };
  if (fields.length === 0 && term.kind !== 'function') {
    if (argumentCountOf(site) > 0) {
      const [shown, cited] = term.kind === 'group' ? [term.pipeline, undefined] : [term, term];
      return (frame) => frame.fail(`can't give argument to non-function ${shown.text}`, cited);
    }
    if (term.kind === 'nil') return (frame) => frame.fail('nil is not a command', term);
  }
  return compileOperand(head, site);
}

const noArguments: CallSite = { written: [], isPiped: false, cited: undefined };

/** Compiles an operand, whose last part gets the arguments of `site`. */
function compileOperand(operand: Operand, site: CallSite): Code {
  const { term, fields } = operand;
  if (fields.length === 0) return compileTerm(term, site);
  const start = compileStart(operand);
  const selectors = fields.map((name, i) =>
    compileField(name, i === fields.length - 1 ? site : noArguments),
  );
  // Nested closures would need a stack as deep as the chain is long.
  return (frame, piped) => {
    let slot = start(frame);
    for (let i = 0; i < selectors.length; i++)
      slot = slotOf((selectors[i] as Selector)(frame, slot, piped), slot.value);
    return slot.value;
  };
}

/** Compiles the part of an operand before its fields. */
function compileStart(operand: Operand): (frame: Frame) => Slot {
  const { kind, text } = operand.term;
  if (kind === 'dot') return (frame) => frame.cite(operand).dot;
  if (kind === 'variable') return (frame) => frame.cite(operand).findVariable(text).slot;
  const code = compileTerm(operand.term, noArguments);
  return (frame) => slotOf(code(frame));
}

function compileTerm(term: Term, site: CallSite): Code {
  const { text } = term;
  switch (term.kind) {
    case 'dot':
      return (frame) => frame.cite(term).dot.value;
    case 'variable':
      return (frame) => frame.cite(term).findVariable(text).slot.value;
    case 'group':
      return (frame) => codeOf(term.pipeline)(frame.cite(term.pipeline));
    case 'function': {
      const link = createLinker(text, site);
      return (frame, piped) => {
        const callee = frame.environment.functions[text] as TemplateFunction;
        return link(callee)(frame.cite(term), callee, piped);
      };
    }
    default: {
      const value = term.kind === 'constant' ? term.value : null;
      return (frame) => {
        frame.cite(term);
        return value;
      };
    }
  }
}
