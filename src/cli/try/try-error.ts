/** The reasons why `kubarium try` stops, apart from the report's own obstacles. */
import { UsageError } from '../command.ts';

export interface TryProblem {
  readonly reason: 'bad-input' | 'nothing-found' | 'deployment-failed' | 'crash';
  readonly message: string;
}

export class TryError extends UsageError {
  readonly reason: TryProblem['reason'];

  constructor(reason: TryProblem['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}
