/** The director's methods by name, for proxies that forward them to a worker or over a socket. */
import type { Director } from './protocol.ts';

/** `subscribe` is excluded, because its arguments are functions. */
type DirectorMethod = Exclude<keyof Director, 'subscribe'>;

const calls: Readonly<Record<DirectorMethod, true>> = {
  open: true,
  prepare: true,
  act: true,
  play: true,
  pause: true,
  setPace: true,
  setBreakpoints: true,
  scrub: true,
  seek: true,
  skipTo: true,
  step: true,
  undo: true,
  move: true,
  restartStep: true,
  restoreStep: true,
  switchBranch: true,
  whatIfInputs: true,
  startWhatIf: true,
  completeWhatIf: true,
  abandonWhatIf: true,
  compareBranches: true,
  testedHistory: true,
  showExperiment: true,
  leaveExperiment: true,
  preview: true,
  diagnose: true,
  diagnoseAddress: true,
  explainRequest: true,
  inspect: true,
  podUsage: true,
  imageCard: true,
  descriptionsFile: true,
  cpuShortages: true,
  diagram: true,
  picture: true,
  complete: true,
  help: true,
  refusedIn: true,
  incidentReport: true,
  files: true,
  homeFiles: true,
  deployOffers: true,
  readFile: true,
  canWrite: true,
  exceptionIn: true,
  diff: true,
  schema: true,
  yamlProblems: true,
  export: true,
  exportCounted: true,
  differences: true,
  moveWork: true,
  replayProgress: true,
  stats: true,
};

export const isDirectorCall = (name: string): name is DirectorMethod => Object.hasOwn(calls, name);

/** Returns a director that forwards every call through `send`. */
export function remoteDirector(
  send: (call: DirectorMethod, args: readonly unknown[]) => Promise<unknown>,
): Omit<Director, 'subscribe'> {
  const names = Object.keys(calls) as DirectorMethod[];
  const methods = names.map((call) => [call, (...args: unknown[]) => send(call, args)]);
  return Object.fromEntries(methods) as Omit<Director, 'subscribe'>;
}
