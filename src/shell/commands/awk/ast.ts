/** The syntax tree of an awk program. */

export type Expression =
  | {
      readonly type: 'getline';
      readonly to: Expression | undefined;
      readonly file: Expression | undefined;
    }
  | { readonly type: 'number'; readonly value: number }
  | { readonly type: 'text'; readonly value: string }
  | { readonly type: 'pattern'; readonly pattern: RegExp }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'field'; readonly of: Expression }
  | { readonly type: 'item'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly type: 'in'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly type: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly type: 'unary'; readonly operator: string; readonly of: Expression }
  | {
      readonly type: 'step';
      readonly by: number;
      readonly isAfter: boolean;
      readonly of: Expression;
    }
  | {
      readonly type: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly type: 'assign';
      readonly operator: string;
      readonly to: Expression;
      readonly value: Expression;
    }
  | {
      readonly type: 'choice';
      readonly condition: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    };

export type Statement =
  | { readonly type: 'system'; readonly command: Expression }
  | { readonly type: 'do'; readonly value: Expression }
  | {
      readonly type: 'print' | 'printf';
      readonly items: readonly Expression[];
      readonly to?: { readonly operator: string; readonly path: Expression };
    }
  | { readonly type: 'block'; readonly body: readonly Statement[] }
  | {
      readonly type: 'if';
      readonly condition: Expression;
      readonly yes: Statement;
      readonly no?: Statement;
    }
  | {
      readonly type: 'loop';
      readonly first?: Statement;
      readonly condition?: Expression;
      readonly step?: Statement;
      readonly body: Statement;
      /** True for `do … while`, whose body runs at least once. */
      readonly isDoWhile?: boolean;
    }
  | { readonly type: 'each'; readonly name: string; readonly of: string; readonly body: Statement }
  | { readonly type: 'delete'; readonly name: string; readonly keys?: readonly Expression[] }
  | {
      readonly type: 'leave';
      readonly how: 'next' | 'exit' | 'break' | 'continue' | 'return';
      readonly value?: Expression;
    };

export interface Rule {
  /** The pattern: BEGIN, END, one expression, a range of two, or none to match every line. */
  readonly when: 'BEGIN' | 'END' | readonly Expression[];
  /** The action. Without one, the line is printed. */
  readonly body?: Statement;
}

export interface AwkFunction {
  readonly params: readonly string[];
  readonly body: Statement;
}

export interface Script {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, AwkFunction>;
}
