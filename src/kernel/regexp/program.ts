/** Compiles a parsed regular expression into instructions for `match.ts`. */
import { checkLimit } from '../limits.ts';
import type { RegExpNode, RegExpTree } from './syntax.ts';

/** A single character or an assertion, which the native engine tests. */
export interface Atom {
  readonly op: 'atom';
  readonly native: RegExp;
  /** Whether each ASCII character matches, once it has been tested. Absent for an assertion. */
  readonly known: (boolean | undefined)[] | undefined;
}

export interface Lookaround {
  readonly op: 'look';
  readonly inside: Fragment;
  readonly isBehind: boolean;
  readonly isNegated: boolean;
  /** The most UTF-16 units that the inside can match. */
  readonly reach: number;
}

/** Jumps are relative to the instruction, so that a fragment can be repeated by copying it. */
export type Instruction =
  | Atom
  | Lookaround
  /** Continues at `first`, and at `second` if that fails. */
  | { readonly op: 'split'; readonly first: number; readonly second: number }
  | { readonly op: 'jump'; readonly by: number }
  /** Group n starts at slot 2n and ends at slot 2n + 1. */
  | { readonly op: 'save'; readonly slot: number }
  | { readonly op: 'reference'; readonly group: number };

export type Fragment = readonly Instruction[];

export interface Program {
  readonly instructions: Fragment;
  /** The groups that backreferences name. */
  readonly referenced: readonly number[];
  readonly isCaseless: boolean;
}

/** Limits the expansion of patterns such as `(a{1000}){1000}`. */
const maxInstructions = 200_000;

const checkSize = (size: number): number =>
  checkLimit(size, maxInstructions, 'parts in a regular expression, with its repetitions');

/** Compiles a pattern. Throws a LimitError if it is too large. */
export function compileRegExp(tree: RegExpTree, flags: string): Program {
  const compiler = new RegExpCompiler(tree, `${flags.replace(/[dgy]/g, '')}y`);
  const instructions = compiler.compile(tree.root);
  return { instructions, referenced: [...compiler.referenced], isCaseless: flags.includes('i') };
}

class RegExpCompiler {
  readonly referenced = new Set<number>();
  private readonly names: RegExpTree['names'];
  private readonly flags: string;
  private readonly atoms = new Map<string, Atom>();

  constructor({ names }: RegExpTree, flags: string) {
    this.names = names;
    this.flags = flags;
  }

  compile(node: RegExpNode): Fragment {
    switch (node.type) {
      case 'atom':
        return [this.atom(node.source)];
      case 'sequence':
        return this.compileAll(node.parts).flat();
      case 'choice':
        return alternatives(this.compileAll(node.parts));
      case 'group':
        return [save(2 * node.group), ...this.compile(node.of), save(2 * node.group + 1)];
      case 'look':
        return [lookaround(node.kind, this.compile(node.of))];
      case 'reference': {
        const group = Number(node.to) || this.names.indexOf(node.to) + 1;
        // Without such a group, JavaScript reads `\1` as an octal escape.
        if (group === 0 || group > this.names.length) return [this.atom(`\\${node.to}`)];
        this.referenced.add(group);
        return [{ op: 'reference', group }];
      }
      case 'repeat':
        return repeated(node, this.compile(node.of));
    }
  }

  private compileAll(parts: readonly RegExpNode[]): readonly Fragment[] {
    let size = 0;
    return parts.map((part) => {
      const fragment = this.compile(part);
      size = checkSize(size + fragment.length);
      return fragment;
    });
  }

  private atom(source: string): Atom {
    const isOneCharacter = !/^(?:[$^]|\\[bB]|\\[pPu]\{.*)$/.test(source);
    const atom = this.atoms.get(source) ?? {
      op: 'atom',
      native: new RegExp(source, this.flags),
      known: isOneCharacter ? Array.from<undefined>({ length: 128 }) : undefined,
    };
    this.atoms.set(source, atom);
    return atom;
  }
}

const save = (slot: number): Instruction => ({ op: 'save', slot });
const split = (first: number, second: number): Instruction => ({ op: 'split', first, second });

function lookaround(kind: string, inside: Fragment): Lookaround {
  const isUnbounded = inside.some(
    (step) => step.op === 'reference' || (step.op === 'jump' && step.by < 0),
  );
  const reach = isUnbounded ? Infinity : 2 * inside.length;
  return { op: 'look', inside, isBehind: kind[0] === '<', isNegated: kind.endsWith('!'), reach };
}

function alternatives(branches: readonly Fragment[]): Fragment {
  const whole: Instruction[] = [];
  const end = branches.reduce((sum, branch) => sum + branch.length + 2, -2);
  for (const [index, branch] of branches.entries()) {
    const isLast = index === branches.length - 1;
    if (!isLast) whole.push(split(1, branch.length + 2));
    for (const instruction of branch) whole.push(instruction);
    if (!isLast) whole.push({ op: 'jump', by: end - whole.length });
  }
  return whole;
}

function repeated(
  { least, most, isLazy }: RegExpNode & { type: 'repeat' },
  piece: Fragment,
): Fragment {
  const copies = most === Infinity ? least + 1 : most;
  const step = piece.length + 1;
  checkSize(copies * step);
  const optional = (skip: number) => (isLazy ? split(skip, 1) : split(1, skip));
  return Array.from({ length: copies }, (_, copy): Fragment => {
    if (copy < least) return piece;
    if (most < Infinity) return [optional((most - copy) * step), ...piece];
    return [optional(step + 1), ...piece, { op: 'jump', by: -step }];
  }).flat();
}
