/** The functions behind the director's queries. The page's worker loads them with its extras. */
export { diagnoseAddress } from '../views/diagnosis/diagnose-address.ts';
export { diagnose } from '../views/diagnosis/diagnose.ts';
export { queryDiagram } from '../views/diagrams/query.ts';
export { explainRequest } from '../views/failed-request/explain-request.ts';
export { helpMessage } from '../views/help/help.ts';
export { descriptionsFileText } from '../views/image-card/descriptions-file.ts';
export { imageCardOf } from '../views/image-card/image-card.ts';
export { queryPicture } from '../views/pictures/query.ts';
export {
  canWriteAt,
  completeAt,
  exceptionAt,
  filesAt,
  homeFilesWithPending,
  readFileAt,
  releaseAt,
} from '../views/queries/console-queries.ts';
export { deployOffersAt } from '../views/queries/deploy-offers.ts';
export { changedEditorSchema } from '../views/queries/editor-schema.ts';
export { inspect } from '../views/queries/inspect.ts';
export { cpuShortages, podUsage } from '../views/usage/usage.ts';
export { findYamlProblems } from '../views/yaml/find-problems.ts';
export { diffIn } from './manifest-diff.ts';
