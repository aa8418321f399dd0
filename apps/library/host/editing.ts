// Runs the library calls that edit an archive, or list what can be edited.

import * as z from 'zod';
import type { InputOf, TaskName } from '#operations/tasks/registry.ts';
import { InputError, parseInput } from '#operations/tasks/task.ts';
import type { ArchiveEditing } from '../edit-types.ts';
import type { HostMethods } from '../methods.ts';
import { archiveOf, forward, runTask } from './archive.ts';

export const editingMethods: Pick<HostMethods, keyof ArchiveEditing> = {
  corrections: forward('corrections'),
  maskSuggestions: async (input, call) => (await runTask('suggestMasks', input, call)).suggestions,
  correct: forward('correct'),
  masks: forward('masks'),
  addMask: forward('addMask'),
  removeMask: forward('removeMask'),
  maskDoubts: forward('maskDoubts'),
  decideMaskDoubts: forward('decideMaskDoubts'),
  metadata: forward('supplyMetadata'),
  checkUp: forward('checkUp'),
  settleDoubt: forward('settleDoubt'),
  dismissDoubt: forward('dismissDoubt'),
  bodies: async (input, call) => (await runTask('bodies', input, call)).bodies,
  people: async (input, call) => (await runTask('peopleSpellings', input, call)).people,
  editBodies: editing('body', {
    merge: 'editNames',
    split: 'editNames',
    rename: 'editNames',
    confirm: 'confirmDefaults',
  }),
  editPeople: editing('person', {
    merge: 'editNames',
    split: 'editNames',
    rename: 'editNames',
    'set-office': 'editRoster',
    'end-office': 'editRoster',
    remove: 'editRoster',
  }),
  editCases: editing('matter', { link: 'editMatter', settle: 'editMatter', separate: 'editMatter' }),
  editPayees: editing('payee', { merge: 'editPayees' }),
  editPapers: editing('paper', { link: 'editPaperLink', unlink: 'editPaperLink' }),
};

/** A method that takes one `edit`, whose action chooses the task. */
function editing(
  subject: InputOf<'undoLinkEdit'>['subject'],
  tasks: Readonly<Record<string, TaskName>>,
): (input: unknown) => Promise<unknown> {
  const request = z.object({ edit: z.looseObject({ action: z.enum(['undo', ...Object.keys(tasks)]) }) });
  return async (input) => {
    const { action, ...values } = parseInput(request, input).edit;
    const task = tasks[action] ?? 'undoLinkEdit';
    const named = {
      ...values,
      ...((task === 'editNames' || task === 'undoLinkEdit') && { subject }),
      ...(task !== 'confirmDefaults' && task !== 'undoLinkEdit' && { action }),
    };
    try {
      return await (await archiveOf(input)).run(task, named as InputOf<typeof task>);
    } catch (error) {
      throw error instanceof InputError ? new InputError(['edit', ...error.path], error.reason) : error;
    }
  };
}
