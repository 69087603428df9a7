/** The signals that ask a command to stop: Ctrl-C, `kill`, a closed terminal, Ctrl-\ and Ctrl-Break. */
const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGBREAK'] as const;

/**
 * Calls the listener instead of ending the process. It stays installed, because a closing terminal
 * sends its signal twice, and the second must not interrupt a save.
 */
export function onStopSignal(listener: (signal: NodeJS.Signals) => void): void {
  for (const signal of stopSignals) process.on(signal, () => listener(signal));
}

/** Ends the process as this signal would have, so that a shell's loop stops too. */
export function exitBySignal(signal: NodeJS.Signals): void {
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}
