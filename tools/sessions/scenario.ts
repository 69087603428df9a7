/**
 * Parses a scenario, the actions of a user: `tools/sessions/scenarios/NAME.txt`.
 *
 *     # prose
 *     world one-node                     which one; also `seed 3`
 *     served                             `kubarium serve` runs it
 *     shared                             its link is posted
 *     kept                               the last of these is in the browser's store, too
 *     $ kubectl get pods                 typed on the laptop; the prompt is waited for. Lines with `| `
 *                                        behind it were pasted with it
 *     $ kubectl logs -f web  # ^C after 10s
 *     $ kubectl exec -it web -- sh  # stays     is not waited for; the next lines are typed into it
 *     < exit                             a line for the program that runs; `< ^C` and `< ^D` are keys
 *     worker-1/1$ crictl ps              typed in a shell of that machine
 *     wait 30s                           lets time pass
 *     fault power-off worker-2           injects a fault
 *     stand-ins jane/api:1               presses *Use a stand-in* for these images
 *     write shop.yaml                    saves a file; its lines follow, each with `| `
 *     edit replicas: 1 -> replicas: 2    changes and saves what a program has opened in the editor
 *     back 30s                           rewinds; the next action starts a new branch
 *     POST /api/v1/namespaces            a client of the served API; its YAML follows, each line with `| `
 *     script                             the only step: lines with `| ` that are passed to `kubarium run`
 *
 * `{/web-\S+/}` is read off the screen: the first such words of the newest output that has them, or their
 * group.
 */
import { defaultWorld, resolveWorldName } from '../../src/lib/kubernetes/world-name.ts';

export interface Step {
  readonly line: string;
  /** The following lines that start with `|`. */
  readonly text: string;
}

export interface Scenario {
  readonly world: string;
  readonly seed: number;
  readonly isServed: boolean;
  readonly isShared: boolean;
  readonly isKept: boolean;
  readonly steps: readonly Step[];
}

export function readScenario(text: string): Scenario {
  const settings = new Map<string, string>();
  const steps: { line: string; text: string }[] = [];
  for (const line of text.split('\n')) {
    const last = steps.at(-1);
    const [, setting, value = ''] = /^(world|seed|served|shared|kept)\b ?(.*)$/.exec(line) ?? [];
    if (line === '' || line.startsWith('#')) continue;
    else if (setting !== undefined) settings.set(setting, value);
    else if (last !== undefined && /^\|( |$)/.test(line)) last.text += `${line.slice(2)}\n`;
    else steps.push({ line, text: '' });
  }
  return {
    world: resolveWorldName(settings.get('world') ?? defaultWorld),
    seed: Number(settings.get('seed') ?? 1),
    isServed: settings.has('served'),
    isShared: settings.has('shared'),
    isKept: settings.has('kept'),
    steps,
  };
}
