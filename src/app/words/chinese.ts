/** All Chinese texts of the page in one chunk, loaded on first use. */
export { meaningsInChinese } from './meanings-zh.ts';
export { reasonInChinese } from './reasons.zh.ts';
export { zh } from './zh.ts';
export { createSentences } from './narration.zh.ts';
export { setupMessages } from './setup.zh.ts';
