import { expect, it } from 'vitest';
import { LessonFolder } from '../../../cli/lesson/folder.ts';
import { layOutPicture } from '../../../lib/picture/layout.ts';
import { messages as en } from '../../locales/en/picture-words.ts';
import pictures from './course-pictures.gen.json';

it('each course has a picture', () => {
  const courses = new LessonFolder('lessons').ids('courses');
  expect(Object.keys(pictures).toSorted()).toEqual(courses.toSorted());
});

it('the pictures use only words that still exist', () => {
  const used = [...JSON.stringify(pictures).matchAll(/"group":"([^"]+)","word":"([^"]+)"/g)];
  expect(used.length).toBeGreaterThan(20);
  expect(used.filter(([, group, word]) => !en[group]?.[word]).map(([all]) => all)).toEqual([]);
});

it.each(Object.entries(pictures))('the picture of %s fits its room', (_, picture) => {
  expect(layOutPicture(picture, picture.room, en).fits).toBe(true);
});
