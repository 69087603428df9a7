/** The sessions that a first visit can open. The build records their first pictures. */
import { defaultWorld } from '../../lib/kubernetes/world-name.ts';

/** The welcome screen's demo. */
export const DEMO = { world: defaultWorld, start: 'web' } as const;
/** The demo plays in real time. Explain speed would wait at each step of each controller. */
export const DEMO_PACE = 1;

/** The lesson that *Begin* opens. It is known without a download, so the press changes the address at once. */
export const FIRST_LESSON = 'what-is-kubernetes';
