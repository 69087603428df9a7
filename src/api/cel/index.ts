export { CelScope, type CelCompileResult, type CelResult, type CelProgram } from './environment.ts';
export { asResource, declareSchema, escapeName, toCel } from './schema-types.ts';
