/** Non-local control flow in the shell. */

/** Thrown by `break`, `continue`, `return`, `exit` and Ctrl-C to unwind the interpreter. */
export class Jump {
  readonly kind: 'break' | 'continue' | 'return' | 'exit' | 'interrupt';
  readonly count: number;

  constructor(kind: Jump['kind'], count: number) {
    this.kind = kind;
    this.count = count;
  }
}
