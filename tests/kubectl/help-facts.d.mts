export function helpFacts(text: string): string;
