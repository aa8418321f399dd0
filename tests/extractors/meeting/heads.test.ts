// Heads of minutes as houses of many countries print them → the meeting's facts.
import { describe, expect, it } from 'vitest';
import { meetingOf } from '../../../extractors/sources/rules/meeting/meeting.ts';
import { danishText, englishText, segmentedText } from '../segmented-text.ts';

const germanText = [
  'Der Vorsitzende berichtet über die Arbeit des Jahres und über die Pläne, die für das Haus gemacht wurden.',
  'Die Mitglieder haben mit der Verwaltung gesprochen und danken allen, die sich beteiligt haben.',
];

function meetingIn(text: readonly string[], head: readonly string[], tail: readonly string[] = []) {
  const items = ['', '!1. Aaa', ...text, '', '!2. Bbb', ...text];
  return meetingOf(segmentedText([...head, ...items, '', ...tail])).meeting;
}

const danish = (...head: string[]) => meetingIn(danishText, head);
const english = (...head: string[]) => meetingIn(englishText, head);

describe('the day of a meeting', () => {
  it('is no time where its own hour follows: "Tirsdag 07.03 kl. 19.30"', () => {
    expect(danish('REFERAT 2017', '', 'Mødedato: Tirsdag 07.03 kl. 19.30')).toMatchObject({
      date: '2017-03-07',
      startTime: '19:30',
    });
  });
});

describe('the hours of a meeting', () => {
  it('may stand between the verb and its meeting', () => {
    const meeting = meetingIn(
      germanText,
      ['NIEDERSCHRIFT', '', '12. Mai 2014', '', 'Der Bürgermeister eröffnet um 19.30 Uhr die Sitzung.'],
      ['Da sonst nichts mehr vorgebracht wird, schließt der Bürgermeister um 21.55 Uhr die Sitzung.'],
    );
    expect(meeting).toMatchObject({ startTime: '19:30', endTime: '21:55' });
  });

  it('end with the last part: "Ende: 19:25 Uhr" is later than the end of the public part', () => {
    const meeting = meetingIn(
      germanText,
      ['NIEDERSCHRIFT', '', '12. Mai 2014', '', 'Beginn: 17:00 Uhr', '', 'Ende: 19:25 Uhr'],
      ['Die Vorsitzende schließt die öffentliche Sitzung um 18:55 Uhr.'],
    );
    expect(meeting.endTime).toBe('19:25');
  });

  it('begin with the call to order that follows the announced time', () => {
    const meeting = english(
      'MINUTES OF THE COUNCIL MEETING HELD ON 19 APRIL 2016 COMMENCING AT 3.00PM',
      '',
      'The President declared the meeting open at 3.04pm.',
    );
    expect(meeting.startTime).toBe('15:04');
  });

  it('begin in the evening where the meeting ends at night', () => {
    const meeting = meetingIn(
      englishText,
      ['MINUTES OF THE COUNCIL', '', 'March 4, 1996', '', 'The meeting was called to order at 7:32.'],
      ['The meeting was adjourned at 9:48 P.M.'],
    );
    expect(meeting).toMatchObject({ startTime: '19:32', endTime: '21:48' });
  });

  it('end with the adjournment, whose sentence the next meeting may follow: "at 9:10 p.m. The next …"', () => {
    const meeting = meetingIn(
      englishText,
      ['MINUTES OF THE BOARD', '', 'March 4, 1996'],
      ['The meeting adjourned at 9:10 p.m. The next scheduled meeting is Monday, March 11, 1996 in Room 4.'],
    );
    expect(meeting.endTime).toBe('21:10');
  });

  it.each([
    [danishText, 'Da der ikke var mere, hævedes mødet kl. 21.40.'],
    [danishText, 'Dirigenten takkede for god ro og orden kl. 21.40.'],
    [germanText, 'Ende der Generalversammlung: 21:40 Uhr'],
    [englishText, 'A motion made by Ann Ek to close the meeting at 9:40 pm was approved.'],
  ])('end with the words of the house: %#', (text, line) => {
    expect(meetingIn(text, ['2021-05-03', ''], [line]).endTime).toBe('21:40');
  });

  it('are a range with words between: "kl. 17.00 til kl. 19.30"', () => {
    expect(danish('REFERAT', '', 'Dato: 3. maj 2021', '', 'Tid: kl. 17.00 til kl. 19.30').endTime).toBe('19:30');
  });
});

describe('the number of a meeting', () => {
  it('may be an ordinal before the word for the meeting', () => {
    const head = ['NIEDERSCHRIFT', '', 'über die 22. öffentliche Sitzung des Gemeinderates', '', '12. Mai 2014'];
    expect(meetingIn(germanText, head).number).toBe('22');
  });

  it('is neither a day nor the number of a page', () => {
    expect(danish('Referat af bestyrelsesmøde 22. maj 2019').number).toBeNull();
    expect(danish('Protokol nr. 1 (2)', '', 'Dato: 3. maj 2021').number).toBeNull();
  });

  it('may stand by itself at the top', () => {
    expect(danish('5/2022', '', 'REFERAT', '', 'Dato: 3. maj 2022').number).toBe('5/2022');
  });
});

describe('the name of a body', () => {
  it('is no organisation where it only says where the meeting was held', () => {
    const meeting = english('The Oakfield Board of Education met on March 16, 2015 at the Oakfield High School.');
    expect(meeting.organization).not.toBe('Oakfield High School');
  });
});
