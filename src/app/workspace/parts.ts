/** The places in the workspace that higher layers fill. */
import type { VisitorRequest } from '../../lib/traffic/visitors.ts';
import { Slot } from '../state/slot.svelte.ts';
import type { LazyComponent } from '../ui/lazy-component.ts';

interface WorkspaceParts {
  /** At the top of the inspector's summary. */
  readonly objectNote?: LazyComponent<{ key: string }>;
  /** On a page of the browser that did not load. A number is the status of a response. */
  readonly addressNote?: LazyComponent<{
    url: string;
    outcome: 'failed' | 'waiting' | number;
    onvisit: (url: string) => void;
  }>;
  readonly showFailedRequest?: (request: VisitorRequest) => Promise<void>;
}

export const workspaceParts = new Slot<WorkspaceParts>({});
