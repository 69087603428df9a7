/** Importing this module installs kubectl and its tab completion. */
import '../world/kubectl.ts';
import { completeKubectl } from '../views/queries/complete-kubectl.ts';
import { registerKubectlCompleter } from '../views/queries/complete.ts';

registerKubectlCompleter(completeKubectl);
