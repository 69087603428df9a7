/** Creates something that has effects, outside a component. Returns it, and the function that destroys it. */
export function inEffectRoot<Value>(create: () => Value): [Value, () => void] {
  let value: Value;
  const destroy = $effect.root(() => void (value = create()));
  return [value!, destroy];
}
