import type { ImageDefinition } from '../images/define-image.ts';

/** An optional cluster component that users install with `kubectl apply -f URL`. */
export interface Addon {
  readonly images: readonly ImageDefinition[];
  /** Returns the manifest if `url` is one of the add-on's real download addresses. */
  manifestAt(url: string): string | undefined;
}
