/**
 * Whether tests update their recorded output instead of comparing it. Only `REWRITE=1` enables
 * this.
 */
export const isRewriting = ({ REWRITE }: NodeJS.ProcessEnv = process.env): boolean =>
  REWRITE === '1';
