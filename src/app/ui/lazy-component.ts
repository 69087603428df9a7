import type { Component } from 'svelte';

/** Loads a component's module, for `Lazy`. */
export type LazyComponent<Props extends object = object> = () => Promise<{
  readonly default: Component<Props>;
}>;
