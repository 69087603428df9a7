/** The placeholder for a missing value in the reason why a goal is not met. */
export const noValue = '–';
