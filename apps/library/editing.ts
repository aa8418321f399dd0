// The methods of an opened archive that edit it, or list what can be edited.
import type { Client } from './client.ts';
import type { ArchiveEditing } from './edit-types.ts';
import { absolutePath } from './paths.ts';

export function editingCalls(call: Client['call'], archive: object): ArchiveEditing {
  return {
    corrections: (id) => call('corrections', { archive, id }),
    maskSuggestions: (id) => call('maskSuggestions', { archive, id }),
    correct: (id, edits, options) => call('correct', { archive, id, edits, options }),
    masks: () => call('masks', { archive }),
    addMask: (name, options) => call('addMask', { archive, name, options }),
    removeMask: (name, options) => call('removeMask', { archive, name, options }),
    maskDoubts: (id) => call('maskDoubts', { archive, id }),
    decideMaskDoubts: (id, decision, places, options) =>
      call('decideMaskDoubts', { archive, id, decision, places, options }),
    metadata: async ({ sheet, set, ...rest } = {}) =>
      call('metadata', {
        archive,
        options: { ...rest, sheet: sheet && absolutePath(sheet), set: set && Object.entries(set) },
      }),
    checkUp: (options) => call('checkUp', { archive, options }),
    settleDoubt: async (id, options) => void (await call('settleDoubt', { archive, id, options })),
    dismissDoubt: async (id, options) => void (await call('dismissDoubt', { archive, id, options })),
    bodies: () => call('bodies', { archive }),
    people: (options) => call('people', { archive, options }),
    editBodies: async (edit) => void (await call('editBodies', { archive, edit })),
    editPeople: async (edit) => void (await call('editPeople', { archive, edit })),
    editCases: async (edit) => void (await call('editCases', { archive, edit })),
    editPayees: async (edit) => void (await call('editPayees', { archive, edit })),
    editPapers: async (edit) => void (await call('editPapers', { archive, edit })),
  };
}
