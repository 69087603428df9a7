/** All that the page needs to speak Chinese, in one piece: fetched when it is first wanted. */
export { meaningsInChinese } from './meanings-zh.ts';
export { reasonInChinese } from './reasons.zh.ts';
export { zh } from './zh.ts';
export { storyIn } from './story.zh.ts';
export { setupWords } from './setup.zh.ts';
