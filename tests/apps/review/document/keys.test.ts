import { expect, it } from 'vitest';
import { commandsFor } from '#apps/review/document/commands/keys.ts';

/** Reviewers know these by heart. Keys may be added, but none of these may change its meaning. */
const released = `
  j:nextFact k:previousFact n:nextCheck N:previousCheck J:nextMeeting K:previousMeeting l:copyLink ?:help
  +:zoomIn =:zoomIn -:zoomOut 0:fitWidth T:rotate V:transcript t:selectText f:find Ctrl+f:find .:sentence p:paragraph
  Escape:leaveText,unmark h:heading d:decision v:vote a:attendee b:attachment D:operative P:elected
  1:organization,choice1,takeModel 2:body,choice2,takeTagger 3:date,choice3 4:startTime,choice4 5:endTime,choice5
  6:location,choice6 7:number,choice7 8:choice8 9:choice9 y:accept x:dismiss,delete,unmask Delete:dismiss,delete,unmask
  Space:mark A:markAll e:edit Enter:edit L:editLine i:signers m:merge s:split c:close o:open O:openOnward u:undo
  Ctrl+z:undo r:review R:reviewNext z:mask Z:maskEverywhere q:maskArchive w:preview g:clear G:clearNext
  B:newMeeting S:moveStart E:moveEnd M:joinPrevious`;

it('keeps the commands of every released key', () => {
  for (const [pressed = '', commands = ''] of released
    .trim()
    .split(/\s+/u)
    .map((entry) => entry.split(':'))) {
    const key = pressed.replace('Ctrl+', '').replace('Space', ' ');
    const event = { key, ctrlKey: pressed.startsWith('Ctrl+'), shiftKey: /^[A-Z]$/u.test(key) } as KeyboardEvent;
    expect(commandsFor(event), pressed).toEqual(expect.arrayContaining(commands.split(',')));
  }
});
