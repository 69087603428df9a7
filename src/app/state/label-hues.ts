/** Tells the palette which labels the cluster has, and makes its hues reactive. */
import { createSubscriber } from 'svelte/reactivity';
import type { SceneModel } from '../../scene/model.ts';
import { palette } from '../../scene/palette.ts';
import { isAddOn, isGeneratedLabel, isSystem } from '../../scene/text.ts';

let redraw: (() => void) | undefined;
palette.observer = {
  read: createSubscriber((update) => void (redraw = update)),
  // A pair may get its hue while Svelte renders it.
  changed: () => queueMicrotask(() => redraw?.()),
};

let followed: { readonly task: string | undefined; readonly version: number } | undefined;

/** Another task starts with all hues free. */
export function followLabels(
  { pods, owners, services, drawnVersion }: SceneModel,
  task: string | undefined,
): void {
  if (followed?.version === drawnVersion) return;
  if (followed && followed.task !== task) palette.clear();
  followed = { task, version: drawnVersion };
  const pairs = new Set<string>();
  const add = (namespace: string, labels: Readonly<Record<string, string>>): void => {
    if (isSystem(namespace) || isAddOn(namespace)) return;
    for (const key in labels) if (!isGeneratedLabel(key)) pairs.add(`${key}=${labels[key]}`);
  };
  for (const { namespace, selector } of [...owners.values(), ...services.values()])
    add(namespace, selector);
  for (const { namespace, labels, owner } of pods.values())
    if (owner === undefined) add(namespace, labels);
  for (const { namespace, podLabels = {} } of owners.values()) add(namespace, podLabels);
  palette.setLive(pairs);
}
