/** The part of eslint-scope that the editor uses. The package has no types. */
declare module 'eslint-scope' {
  import type { Identifier, Program } from 'acorn';

  export interface Reference {
    readonly identifier: Identifier;
    readonly from: Scope;
    isWriteOnly(): boolean;
  }

  export interface Scope {
    readonly type: string;
    readonly isStrict: boolean;
    readonly upper: Scope | null;
    readonly variables: readonly {
      readonly name: string;
      readonly defs: readonly { readonly type: string }[];
    }[];
    /** The references that the scope does not resolve. */
    readonly through: readonly Reference[];
  }

  export function analyze(
    program: Program,
    options: object,
  ): { readonly globalScope: Scope; readonly scopes: readonly Scope[] };
}
