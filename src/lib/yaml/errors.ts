import { ParseError } from '../parse-error.ts';

/** An error in a YAML text, with go-yaml's message. */
export class YamlError extends ParseError {}
