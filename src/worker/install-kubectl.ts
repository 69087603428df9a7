/** Importing this module installs kubectl and its tab completion. */
import '../world/kubectl.ts';
import { completeKubectl } from './queries/complete-kubectl.ts';
import { registerKubectlCompleter } from './queries/complete.ts';

registerKubectlCompleter(completeKubectl);
