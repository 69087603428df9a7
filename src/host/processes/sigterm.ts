/** Applies a program's `onSigterm`. */
import { type Program, type Signal, signalNumbers } from './program.ts';
import { type Corrected, hasCorrection } from '../../lib/corrections.ts';

/** The process that receives a signal. */
interface Receiver {
  readonly program: Program;
  readonly isInit: boolean;
  readonly machine: Corrected;
}

const stopSignals: readonly Signal[] = ['SIGTERM', 'SIGINT'];

/** Returns the code with which a program exits on a signal, or undefined for the default action. */
export function exitCodeOnSignal(signal: Signal, receiver: Receiver): number | undefined {
  const { onSigterm, earlierOnSigterm = onSigterm } = receiver.program;
  const action = hasCorrection(receiver.machine, 'sigtermActions') ? onSigterm : earlierOnSigterm;
  if (typeof action === 'object')
    return (action.signals ?? stopSignals).includes(signal) ? action.exitCode : undefined;
  const isFatal = stopSignals.includes(signal) || signal === 'SIGHUP';
  if (action === 'jvm' && isFatal) return 128 + signalNumbers[signal];
  if (action === 'go' && (signal === 'SIGQUIT' || (isFatal && receiver.isInit))) return 2;
  return undefined;
}
