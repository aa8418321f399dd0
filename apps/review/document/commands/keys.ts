// The commands of the document page with their keys, grouped as in the shortcut overview.

export const keyGroups = {
  navigate: {
    nextFact: ['J'],
    previousFact: ['K'],
    nextCheck: ['N'],
    previousCheck: ['Shift+N'],
    optional: ['Shift+Y'],
    nextMeeting: ['Shift+J'],
    previousMeeting: ['Shift+K'],
    copyLink: ['L'],
    help: ['?'],
  },
  view: { zoomIn: ['+', '='], zoomOut: ['-'], fitWidth: ['0'], rotate: ['Shift+T'], transcript: ['Shift+V'] },
  select: { selectText: ['T'], find: ['F', 'Ctrl+F'], sentence: ['.'], paragraph: ['P'], leaveText: ['Esc'] },
  add: {
    heading: ['H'],
    decision: ['D'],
    vote: ['V'],
    attendee: ['A'],
    attachment: ['B'],
    operative: ['Shift+D'],
    elected: ['Shift+P'],
    spending: ['Shift+C'],
  },
  fields: {
    organization: ['1'],
    body: ['2'],
    date: ['3'],
    startTime: ['4'],
    endTime: ['5'],
    location: ['6'],
    number: ['7'],
  },
  check: { accept: ['Y'], dismiss: ['X', 'Delete'] },
  mark: { mark: ['Space'], markAll: ['Shift+A'], unmark: ['Esc'] },
  choices: {
    choice1: ['1'],
    choice2: ['2'],
    choice3: ['3'],
    choice4: ['4'],
    choice5: ['5'],
    choice6: ['6'],
    choice7: ['7'],
    choice8: ['8'],
    choice9: ['9'],
  },
  disputes: { takeModel: ['1'], takeTagger: ['2'] },
  correct: {
    edit: ['E', 'Enter'],
    editLine: ['Shift+L'],
    readPicture: ['Shift+I'],
    delete: ['X', 'Delete'],
    signers: ['I'],
    merge: ['M'],
    split: ['S'],
    close: ['C'],
    open: ['O'],
    openOnward: ['Shift+O'],
    undo: ['U', 'Ctrl+Z'],
  },
  publish: {
    mask: ['Z'],
    maskEverywhere: ['Shift+Z'],
    maskArchive: ['Q'],
    unmask: ['X', 'Delete'],
    preview: ['W'],
  },
  finish: { finish: ['Shift+F'], review: ['R'], reviewNext: ['Shift+R'], clear: ['G'], clearNext: ['Shift+G'] },
  boundaries: { newMeeting: ['Shift+B'], moveStart: ['Shift+S'], moveEnd: ['Shift+E'], joinPrevious: ['Shift+M'] },
} as const;

export type KeyGroup = keyof typeof keyGroups;
export type CommandName = { [Group in KeyGroup]: keyof (typeof keyGroups)[Group] }[KeyGroup];

/** A command that does not apply at the moment has no function. */
export type Commands = { readonly [Name in CommandName]?: (() => unknown) | false | null | undefined };

export const keysOf: Readonly<Record<CommandName, readonly string[]>> = Object.assign({}, ...Object.values(keyGroups));

export function commandsIn(group: KeyGroup): CommandName[] {
  return Object.keys(keyGroups[group]) as CommandName[];
}

/** Commands that share a key apply to different selections. */
export function commandsFor({ key, shiftKey, ctrlKey, metaKey, altKey }: KeyboardEvent): CommandName[] {
  if (altKey) return [];
  // Whether digits and symbols need Shift depends on the keyboard layout.
  const name = /^[a-z]$/i.test(key)
    ? `${shiftKey ? 'Shift+' : ''}${key.toUpperCase()}`
    : key.replace('Escape', 'Esc').replace(' ', 'Space');
  const pressed = ctrlKey || metaKey ? `Ctrl+${name}` : name;
  return (Object.keys(keysOf) as CommandName[]).filter((command) => keysOf[command].includes(pressed));
}
