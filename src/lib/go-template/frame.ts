/** The state of a running template. */
import { byteLength } from '../../kernel/bytes.ts';
import type { Nesting, StepBudget } from '../../kernel/limits.ts';
import { TemplateError } from './errors.ts';
import { type Excerpt, type Template, locationOf } from './tree.ts';
import type { FunctionTable, Value } from './value.ts';

/** The settings and limits that all templates of one run share. */
export interface Environment {
  readonly functions: FunctionTable;
  readonly findTemplate: (name: string) => Template | undefined;
  /**
   * The result of a key that a map lacks, as in Go's option `missingkey`. With `zero` it is nil, so
   * that a field of it is an error.
   */
  readonly missingKey: 'invalid' | 'zero' | 'error';
  readonly nesting: Nesting;
  readonly budget: StepBudget;
}

/** The content of dot or of a variable. */
export interface Slot {
  readonly value: Value;
  /** The list or map that `range` took the value from. Errors name the type of its items. */
  readonly holder: Value;
}

export const slotOf = (value: Value, holder?: Value): Slot => ({ value, holder });

/** A variable, in a list that leads outwards to `$`. */
interface Variable {
  readonly name: string;
  slot: Slot;
  readonly outer: Variable | undefined;
}

export class Frame {
  readonly environment: Environment;
  dot: Slot;
  variables: Variable;
  output = '';
  /** The part of the template that an error would cite. */
  excerpt: Excerpt = { offset: 0, text: '.' };
  private readonly template: Template;

  constructor(template: Template, data: Value, environment: Environment) {
    this.template = template;
    this.environment = environment;
    this.dot = slotOf(data ?? undefined);
    this.variables = { name: '$', slot: this.dot, outer: undefined };
  }

  /** Makes errors cite a part of the template from now on, and returns the frame. */
  cite(excerpt: Excerpt): this {
    this.excerpt = excerpt;
    return this;
  }

  declare(name: string, slot: Slot): void {
    this.variables = { name, slot, outer: this.variables };
  }

  findVariable(name: string): Variable {
    let found: Variable | undefined = this.variables;
    while (found !== undefined && found.name !== name) found = found.outer;
    return found ?? this.fail(`undefined variable: ${name}`);
  }

  /** Throws a TemplateError. */
  fail(message: string, { offset, text } = this.excerpt, cause?: Error): never {
    const { name, source } = this.template;
    const before = source.text.slice(0, offset);
    const column = byteLength(before.slice(before.lastIndexOf('\n') + 1));
    const location = `${locationOf(source, offset)}:${column}`;
    throw new TemplateError(message, { location, executing: { name, source: text }, cause });
  }
}
