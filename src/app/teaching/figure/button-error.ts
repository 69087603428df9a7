import type { FigureMessages } from '../../locales/en/figure.ts';

type Reason = keyof FigureMessages['failures'];

/** The failure of a figure's button. Its message is the value for the reason's text. */
export class ButtonError extends Error {
  readonly reason: Reason;

  constructor(reason: Reason, value = '') {
    super(value);
    this.reason = reason;
  }
}
