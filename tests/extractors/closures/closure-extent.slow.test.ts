import { describe, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { documentOf } from '../typeset.ts';
import { type Language, page, wording } from './closure-pages.ts';
import { published } from './published.ts';

describe('a closed session', () => {
  it.each<[Language, string]>([
    ['en', 'That we resume to an open public meeting. Carried.'],
    ['en', 'That Council do now rise from closed session.'],
    ['en', 'The board moved out of closed session at 8:40 pm.'],
    ['en', 'The regular meeting was reconvened at 8:40 pm.'],
    ['en', 'RESOLVED that the meeting be reopened to the public.'],
    ['en', 'The Chair asked for a motion to return to open session. Moved by Quill and seconded by Ode. Carried.'],
    ['en', 'Quill moved to return to open session. Motion carried. Ode did not vote.'],
    ['en', 'The board returned to open session, and the Chair asked for the next report.'],
    ['en', 'The board reconvened in open session and rejected the offer.'],
    ['en', 'At the request of the Chair, the board reconvened in open session at 8:40 pm.'],
    ['en', 'The Chair asked the Clerk to open the doors and the board reconvened in open session.'],
    ['en', 'Motion by Quill to return to open session. Not voting: Lund. Motion carried.'],
    ['en', 'Motion by Quill to return to open session. The motion passed 4-0, with Lund not voting.'],
    ['da', 'Efter ønske fra Holm blev dørene åbnet igen.'],
    ['de', 'OB Roth stellt die Öffentlichkeit wieder her.'],
    ['de', 'Der Vorsitzende bittet die Zuhörer herein und stellt die Öffentlichkeit wieder her.'],
    ['fr', 'À la demande du maire, le huis clos est levé.'],
    ['da', 'Det åbne møde blev genoptaget kl. 20.10.'],
    ['no', 'Møtet fortsatte som åpent møte.'],
    ['sv', 'Det öppna sammanträdet återupptogs.'],
    ['de', 'Die Sitzung wird öffentlich fortgesetzt.'],
    ['nl', 'De vergadering wordt in het openbaar voortgezet.'],
    ['fr', 'Le conseil revient en séance publique.'],
    ['es', 'Se retoma la sesión pública.'],
    ['pt', 'A reunião prosseguiu em público.'],
    ['fi', 'Palattiin julkiseen kokoukseen.'],
  ])('ends in %s with "%s"', async (language, end) => {
    expect(await published(language, `1|${wording[language][2]}|2|Zebra.|${end}|3|4`)).toBe('134');
  });

  it.each([
    'That we resume to an open public meeting. Defeated.',
    'Moved to return to open session. Motion failed.',
    'The board will resume the open meeting after the next item.',
    'It was agreed to resume the public meeting later in the evening.',
    'The board expects to resume the open meeting at nine.',
    'Motion to enter executive session and then to resume the open meeting.',
    'The clerk was asked to leave the closed session.',
    'The executive session was closed to the public.',
    'The non-public meeting was resumed.',
    'Motion to return to open session at 8:40 pm, but it was not seconded.',
    'The board returned to open session.|Further business for the closed session',
    'The matter was referred to the public meeting.',
    'The board resumed the open meeting and went into closed session again.',
  ])('goes on after "%s"', async (text) => {
    expect(await published('en', `1|${wording.en[2]}|2|${text}|3|Zebra.|4`)).toBe('1');
  });

  it.each<[Language, string]>([
    ['en', 'Quill asked to reconvene in open session at 7:40 pm, but the board did not agree.'],
    ['en', 'The board is to reconvene in open session at 8:30 pm, if the hearing has ended by then.'],
    ['en', 'The public was told that the board reconvenes in open session at 8:30 pm, when it reports.'],
    ['en', 'The public was told that the board reconvenes in open session at 8:30 pm.'],
    ['en', 'The board is to reconvene in open session at 8:30 pm.'],
    ['en', 'Quill asked to reconvene in open session at 7:40 pm, but the others refused.'],
    ['en', 'Quill asked to return to open session. The board did not agree. The offer was approved.'],
    ['en', 'Quill moved to reconvene in open session, but the motion was withdrawn.'],
    ['en', 'Quill moved to reconvene in open session. The motion died for lack of a second.'],
    ['en', 'Quill moved to reconvene in open session. The board did not agree.'],
    ['en', 'Quill proposed to reconvene in open session at 7:40 pm, but the others disagreed.'],
    ['en', 'Quill moved to reconvene in open session. Seconded by Ode. Ayes: Quill. Nays: Ode, Lund. Motion failed.'],
    ['en', 'Quill moved to reconvene in open session. Ode said that the hearing was still going on. Motion failed.'],
    ['en', 'Quill asked to reconvene in open session, as the minutes had been approved.'],
    ['en', 'The board voted against a return to open session.'],
    ['da', 'Holm foreslog at genoptage det åbne møde, men flertallet var imod.'],
    ['de', 'Die Wiederherstellung der Öffentlichkeit wird abgelehnt.'],
    ['fr', 'La reprise de la séance publique est prévue à 20h30.'],
    ['da', 'Holm bad om at genoptage det åbne møde kl. 19.40, men flertallet var imod.'],
    ['da', 'Holm foreslog at genoptage det åbne møde kl. 19.40, men forslaget blev forkastet.'],
    ['de', 'Herr Roth bittet um Wiederherstellung der Öffentlichkeit.'],
    [
      'de',
      'Herr Roth beantragt die Wiederherstellung der Öffentlichkeit. Der Antrag wird mit großer Mehrheit abgelehnt.',
    ],
    ['fr', 'M. Roux demande la levée du huis clos, mais le conseil refuse.'],
    ['sv', 'Lind begärde att återuppta det öppna mötet.'],
  ])('goes on in %s if its end is in doubt: "%s"', async (language, text) => {
    expect(await published(language, `1|${wording[language][2]}|2|${text}|3|Zebra.|4`)).toBe('1');
  });

  it('begins with a sentence that also plans its end', async () => {
    const text = 'The board went into closed session, and is to reconvene in open session at 8:30 pm.';
    expect(await published('en', `1|2|${text}|3|Zebra.|4`)).toBe('1');
  });

  it('includes an item whose title is closed business, but not a motion to reopen', async () => {
    const script = (title: string, remark = '~') =>
      `!Minutes of the Council|Present: Alma Quill, Ben Ode|1|${wording.en[2]}|!2. ${title}|That we resume to an open public meeting. Carried.|${remark}|3`;
    expect(await published('en', script('A. Quill, B. Ode'))).toBe('123');
    const remarks = ['Ben Ode left the meeting during the closed session.', 'Zebra was heard in the closed session.'];
    expect(await published('en', script('A. Quill, B. Ode', remarks[0]))).toBe('123');
    expect(await published('en', script('A. Quill, B. Ode', remarks[1]))).toBe('13');
    expect(await published('en', script('Dismissal of Zebra'))).toBe('13');
  });

  it.each([
    'Motion by Quill, seconded by Ode, to come out of executive session at 8:40 pm.|!3. Correspondence',
    'The board returned to open session. No action was taken in executive session.|!3. Correspondence',
    'The board returned to open session. No action taken in executive session|!3. Correspondence',
    'The board returned to open session.|No action taken in executive session|!3. Correspondence',
    'The board returned to open session at 8:40 pm.|!Correspondence',
    'The board went back into regular session at 8:40 pm.|!3. Correspondence',
    'Executive session ended at 8:40 pm.|!3. Correspondence',
  ])('leaves the next item public after "%s"', async (text) => {
    const script = `1|${wording.en[2]}|2|Zebra.|${text}|A letter about the heron was read.|4`;
    const view = JSON.stringify(publicView((await extractPages(documentOf(page('en', script)))).record));
    expect([/heron/u.test(view), /zebra/iu.test(view)]).toEqual([true, false]);
  });

  it('does not open a confidential document', async () => {
    expect(await published('en', '!Confidential|1|The regular meeting was reconvened.|2')).toBeNull();
  });

  it.each<[Language, string, string]>([
    ['en', 'That the minutes of the closed session meeting held May 7, 2021 be adopted. Carried.', '123'],
    ['da', 'Referatet af det lukkede møde den 7. maj blev godkendt.', '123'],
    ['en', 'The minutes of the closed session were approved once the pay of Zebra had been corrected to 40,000.', '13'],
    ['en', 'Before the meeting, the board convened in executive session about Zebra.', '13'],
    ['en', 'Before the meeting went into closed session the Chair thanked Zebra for coming.', '1'],
  ])('at another time, in %s: "%s"', async (language, text, open) => {
    expect(await published(language, `1|2|${text}|3`)).toBe(open);
  });
});

describe('a header', () => {
  it.each<[Language, string]>([
    ['de', '!Protokoll der Versammlung (öffentliche Version)'],
    ['de', '!Niederschrift|Vertraulich: Nein'],
    ['de', '!Niederschrift|☒ öffentlich ☐ nichtöffentlich'],
    ['da', '!Referat af bestyrelsesmøde (offentlig udgave)'],
    ['da', '!Offentlig udgave af referatet'],
    ['da', '!Referat|Fortroligt:          Nej'],
    ['sv', '!Protokoll (offentlig version)'],
    ['no', '!Protokoll|Unntatt offentlighet: Nei'],
    ['nl', '!Notulen|Vertrouwelijk: nee'],
    ['fr', '!Procès-verbal (version non confidentielle)'],
    ['es', '!Acta|Confidencial: No'],
    ['pt', '!Ata|Confidencial: Não'],
    ['fi', '!Pöytäkirja (julkinen versio)|Salainen: Ei'],
    ['en', '!Minutes|Confidential: No'],
    ['en', '!Minutes|Classification: Not confidential'],
    ['en', '!Minutes (public version, confidential items removed)'],
    ['en', '!Minutes|Key: * = confidential item'],
    ['en', '!Minutes|The architect spoke of the reserved matters application.'],
  ])('closes nothing in %s with "%s"', async (language, header) => {
    expect(await published(language, `${header}|1|2`)).toBe('12');
  });

  it.each<[Language, string]>([
    ['de', '!Protokoll (nicht öffentliche Version)'],
    ['de', '!Protokoll (öffentliche Version)|Vertraulich'],
    ['de', '!Niederschrift|Status: nicht öffentlich / vertraulich'],
    ['de', '!Niederschrift|Status: N = nichtöffentlich'],
    ['de', '!Niederschrift|öffentlich ☐ nichtöffentlich ☒'],
    ['da', '!Referat (ikke-offentlig udgave)'],
    ['da', '!Referat|Åbent/lukket: Lukket'],
    ['en', '!Minutes|Confidential: Yes'],
    ['en', '!Minutes|Confidential: No copies may be made'],
    ['en', '!Minutes|Confidential: No. 12'],
    ['en', '!Minutes|* Confidential *'],
    ['en', '!Minutes (public version, confidential items to be removed)'],
    ['en', '!Minutes of the private meeting held before the Council meeting.'],
    ['en', '!Minutes|The business before the meeting was discussed in private.'],
  ])('closes the document in %s with "%s"', async (language, header) => {
    expect(await published(language, `${header}|1|Zebra.|2`)).toBeNull();
  });

  const mixed = '!Niederschrift|Status: öffentlich/nichtöffentlich';
  const legend = 'Legende: Ö = öffentlich, N = nichtöffentlich';
  const marked = '!Ö 1 Radweg|~|!Ö 2 Turnhalle|~|!N 3 Zebra|~';
  it.each<[Language, string, string]>([
    ['de', `${mixed}|${marked}`, '12'],
    ['de', `${mixed}|!Öffentlicher Teil|${marked}`, '12'],
    ['de', `${mixed}|1|2|!Nichtöffentlicher Teil|3|Zebra.`, '12'],
    ['de', `${mixed}|1|2|Zebra.`, ''],
    ['en', '!Minutes|Before the meeting it was decided to hold it in closed session.|1|Zebra.|2', ''],
    ['de', `!Niederschrift|${legend}|${marked}`, '12'],
    ['de', `!Niederschrift|!Ö 1 Radweg|~|!Ö 2 Turnhalle|~|${legend}`, '12'],
    ['de', `!Niederschrift|${legend}|1|2|Zebra.`, ''],
    ['de', '!Niederschrift|Legende|Ö öffentlich|N nichtöffentlich|1|2|Zebra.', ''],
    ['en', '!Minutes|Status: Public/Confidential|!1. Bench (public)|~|!2. Pond (public)|~|!3. Zebra|~', '12'],
    ['da', '!Referat af åbent og lukket møde|1|!2. Lukket: Zebra|~|3', '13'],
    ['en', '!Minutes|Items marked * are confidential.|1|!2. Zebra *|~|3', '13'],
    ['en', '!Minutes|Key|* Confidential|1|!2. Zebra *|~|3', '13'],
  ])('leaves it to the items in %s: %s', async (language, script, open) => {
    expect(await published(language, script)).toBe(open);
  });

  const minutes = '!MINUTES OF THE MEETING OF THE COUNCIL|Present: Alma Quill, Ben Ode';
  it.each<[Language, string]>([
    ['en', `Prior to the Council meeting the members had a private meeting with Mr Zebra.|${minutes}`],
    ['en', `At 6.30 pm the Chair welcomed Ida Zebra to a private meeting. She showed her plans.|${minutes}`],
    ['en', `${minutes}|The councillors met in private before the meeting.`],
    ['da', '!Referat af møde i Byrådet|Forud for mødet holdt byrådet et lukket møde med Zebra.'],
    ['de', '!Protokoll der Sitzung|Vor der Sitzung fand eine nichtöffentliche Sitzung mit Zebra statt.'],
  ])('closes only its note about an earlier meeting, in %s: %s', async (language, header) => {
    expect(await published(language, `${header}|1|2`)).toBe('12');
  });
});
