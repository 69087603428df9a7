/** kubectl with its texts, and what completes it: installed by being imported. */
import '../../world/kubectl.ts';
import { completeKubectl } from '../queries/complete-kubectl.ts';
import { registerKubectlCompleter } from '../queries/complete.ts';

registerKubectlCompleter(completeKubectl);
