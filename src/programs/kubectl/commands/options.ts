/** `kubectl options`. */
import { command } from '../command.ts';
import { optionsHelp } from '../help/options.ts';
import { homeOf } from '../kubeconfig.ts';
import { differencesOf } from '../release.ts';
import { optionsText } from '../usage.ts';

export const options = command(optionsHelp, function* (context) {
  context.print(`${optionsText(homeOf(context.process), differencesOf(context.process))}\n`);
});
