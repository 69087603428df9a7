/** `helm env`. */
import { command } from '../command.ts';

export const env = command(
  { use: 'env', short: "print Helm's paths and settings", args: [0, 1] },
  (helm, [wanted]) => {
    const all = Object.entries({ ...helm.settings, NAMESPACE: helm.namespace });
    if (wanted === undefined)
      helm.print(all.map(([name, value]) => `HELM_${name}="${value}"\n`).join(''));
    else helm.print(`${all.find(([name]) => `HELM_${name}` === wanted)?.[1] ?? ''}\n`);
  },
);
