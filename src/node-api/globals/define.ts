/** `build/node/bundle-api.mjs` declares it. */
declare const apiGlobals: object;

/** Adds globals that `for…in` does not list. */
export function defineGlobals(values: object): void {
  Object.assign(apiGlobals, values);
  for (const [name, value] of Object.entries(values))
    Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
}
