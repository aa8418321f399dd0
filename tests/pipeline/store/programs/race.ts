// Races three writers for each of many keys, and prints the key and content of every write that won.
import { openFolderStore } from '#pipeline/store/objects/folder.ts';

const [root = '', count = ''] = process.argv.slice(2);
const store = await openFolderStore(root, { create: true });
for (let number = 0; number < Number(count); number += 1)
  await Promise.all(
    ['a', 'b', 'c'].map(async (writer) => {
      const [key, content] = [`changes/${number}`, `${process.pid}${writer}`];
      if ((await store.putIfAbsent(key, Buffer.from(content))) === 'written') console.log(key, content);
    }),
  );
