// Lets a test act before each step in which `publish` changes its folder.
import fs from 'node:fs';

const methods = ['writeFileSync', 'mkdirSync', 'renameSync', 'unlinkSync'] as const;

/** `before` gets the method and its paths. Disposal restores the file system. */
export function beforeEachWrite(out: string, before: (step: string) => void): Disposable {
  const originals = Object.fromEntries(methods.map((method) => [method, fs[method]]));
  for (const method of methods) {
    const original = fs[method];
    const hooked = (...args: unknown[]): unknown => {
      if (String(args[0]).startsWith(out)) before(`${method} ${method === 'renameSync' ? args[1] : args[0]}`);
      return Reflect.apply(original, fs, args);
    };
    Object.assign(fs, { [method]: hooked });
  }
  return { [Symbol.dispose]: () => void Object.assign(fs, originals) };
}
