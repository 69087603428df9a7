import type { Component } from 'svelte';

/** Loads a component's module, for `Lazy`. */
export type LazyComponent<Props extends object = Record<string, never>> = () => Promise<{
  readonly default: Component<Props>;
}>;
