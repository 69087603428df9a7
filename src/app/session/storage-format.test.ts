import { expect, test } from 'vitest';
import { migrateStorage, type Migration } from './storage-format.ts';

/** Returns a minimal fake Storage. */
function storageWith(entries: Record<string, string>): Storage {
  const all = new Map(Object.entries(entries));
  return {
    getItem: (key: string) => all.get(key) ?? null,
    setItem: (key: string, text: string) => void all.set(key, text),
  } as unknown as Storage;
}

const dark: Migration = (storage) => {
  const theme = storage.getItem('theme') === 'dark' ? 'abyss' : 'chart';
  storage.setItem('theme', theme);
};
const marked: Migration = (storage) => {
  storage.setItem('theme', `${storage.getItem('theme')}!`);
};

test('each migration runs once, in order', () => {
  const storage = storageWith({ theme: 'dark' });
  migrateStorage(storage, [dark]);
  expect(storage.getItem('theme')).toBe('abyss');
  migrateStorage(storage, [dark, marked]);
  migrateStorage(storage, [dark, marked]);
  expect(storage.getItem('theme')).toBe('abyss!');
});

test('leaves data from a later release unchanged', () => {
  const storage = storageWith({ theme: 'abyss!', 'kubarium.format': '3' });
  migrateStorage(storage, [dark]);
  expect(storage.getItem('theme')).toBe('abyss!');
  expect(storage.getItem('kubarium.format')).toBe('3');
});

test('the current format is still that of commit 37c7164', () => {
  const storage = storageWith({ 'kubarium.settings': '{}' });
  migrateStorage(storage);
  expect(storage.getItem('kubarium.format')).toBeNull();
});
