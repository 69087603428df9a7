import type { Choices } from '../kernel/choices.ts';
import type { ImageDefinition } from '../images/define-image.ts';

/** An optional cluster component that users install with `kubectl apply -f URL`. */
export interface Addon {
  readonly images: readonly ImageDefinition[];
  /** Returns the manifest if `url` is one of the add-on's real download addresses. An earlier
   * release's recorded choices can select the manifest that it served. */
  manifestAt(url: string, choices?: Choices, revision?: number): string | undefined;
}
