/** A user's program that calls the API, as every view names it. */
export interface ActingProgram {
  /** `controller.js`, `curl`. */
  readonly name: string;
  readonly machine: string;
  /** The uid of its Pod. */
  readonly pod?: string;
  /** The workload of its Pod, or the Pod if it has none. */
  readonly workload?: { readonly kind: string; readonly name: string; readonly uid: string };
}

/** Returns a name that needs no translation: `web/app.js`, `laptop/app.js`. */
export const programLabel = ({ name, machine, workload }: ActingProgram): string =>
  `${workload?.name ?? machine}/${name}`;
