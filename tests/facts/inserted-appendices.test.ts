// An appendix that is bound between two items decides nothing, and the minutes go on after it.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { cases, read } from './decided-items.ts';
import { testFacts } from './table.ts';

const fountain =
  '!1. Harbour|RESOLVED that the quay be repaired.|!2. Fountain|The motion to build a fountain was lost.';
const motion = '!Motion on a fountain|RESOLVED that £9,000 be spent on a fountain.';
const clauses = '!1. Site|The Committee approved the site.|!2. Cost|RESOLVED that £9,000 be spent on a fountain.';
const next = '!3. Swings|RESOLVED that the swings be painted.';
const lostAtVote = fountain.replace(
  'The motion to build a fountain was lost',
  "Winter's motion to build a fountain was put to the vote and was lost",
);
const wording = '!Motion from Winter|This Council resolves to spend £9,000 on a fountain.';
const resumed = 'adopted; rejected; adopted';

testFacts(
  cases('appendix between two items', [
    ['on pages of its own', 'en', `${fountain}\fAppendix 1 to Minute 2|${motion}\f${next}`, resumed],
    ['on the same page', 'en', `${fountain}|!Appendix 1 to Minute 2|${motion}|${next}`, resumed],
    ['with a remark in its label', 'en', `${lostAtVote}|\fAppendix B (Minute 2 refers)|${wording}\f${next}`, resumed],
    [
      'below a defeat that it hides from the network',
      'en',
      `${lostAtVote}|!Appendix 1 to Minute 2|${wording}|${next}`,
      resumed,
    ],
    [
      'on pages of its own after an item without a decision',
      'de',
      '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Bericht|Die Vorsitzende berichtet aus dem Verband.\fAnlage 1 zu TOP 2|!Verbandsversammlung|Beschluss: Für die Kläranlage werden 18.000 Euro bereitgestellt.|\f!TOP 3 Schaukel|Beschluss: Der Kauf einer Schaukel wird genehmigt.',
      'adopted; -; adopted',
    ],
    [
      'the decision below an appendix without a title',
      'en',
      `!1. Harbour|RESOLVED that the quay be repaired.|!2. Fountain|The clerk presented the plan.|\fAppendix 1 to Minute 2|The plan shows two basins.|RESOLVED that the plan be approved.|\f${next}`,
      'adopted; adopted; adopted',
    ],
    ['with two clauses', 'en', `${fountain}\fAppendix 1|${clauses}\f${next}`, resumed],
    [
      'with a clause that has the number of the next item',
      'en',
      `${fountain}\fAppendix 1|${clauses}|!3. Date|It was agreed to build in May.\f${next}`,
      resumed,
    ],
    [
      'between sub-items',
      'en',
      `${fountain.replace('!2.', '!2. Parks|!2.1')}\fAppendix 1|${motion}\f!2.2 Benches|RESOLVED that the benches be sold.|${next}`,
      'adopted; -; rejected; adopted; adopted',
    ],
    ['with the next item on its page', 'en', `${fountain}\f!Appendix 1|${motion}|${next}`, resumed],
    [
      'before a gap in the item numbers',
      'en',
      `${fountain}\fAppendix 1|${clauses}\f${next.replace('3.', '5.')}|The meeting closed at 8.40 pm.`,
      resumed,
    ],
    [
      'between minute numbers',
      'en',
      `${fountain}\fAppendix 1|${motion}\f${next}`.replaceAll(/!(\d)\./gu, '!21/11$1'),
      resumed,
    ],
    [
      'between lettered sub-items',
      'en',
      `${fountain.replace('!2.', '!2. Parks|!(a)')}\fAppendix 1|${motion}\f!(b) Benches|RESOLVED that the benches be sold.|${next}`,
      'adopted; -; rejected; adopted; adopted',
    ],
    [
      'the clauses of a last appendix are no further items',
      'en',
      `${fountain}\fAppendix 1|${clauses}|!3. Date|RESOLVED that it be built in May.`,
      'adopted; rejected',
    ],
    [
      'without item numbers',
      'en',
      '!Harbour|RESOLVED that the quay be repaired.|!Fountain|RESOLVED that a survey be made.\fAppendix 1|RESOLVED that £9,000 be spent on a fountain.\f!Swings|RESOLVED that the swings be painted.|The meeting closed at 8.40 pm.',
      'adopted; adopted; adopted',
    ],
    [
      'German',
      'de',
      '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Brunnen|Beschluss: Der Antrag wird abgelehnt.\fAnlage 1 zu TOP 2|!Antrag|Beschluss: Ein Brunnen wird für 9.000 Euro gebaut.\f!TOP 3 Schaukel|Beschluss: Die Schaukel wird erneuert.',
      resumed,
    ],
    [
      'a label above the decision only names an attachment',
      'en',
      `!1. Harbour|RESOLVED that the quay be repaired.|!2. Fountain|The clerk presented the plan.\fAppendix 1|RESOLVED that £9,000 be spent on a fountain.|${next}`,
      'adopted; adopted 9000; adopted',
    ],
  ]),
);

it.each([
  `${fountain}\fAppendix 1 to Minute 2|!Confidential|It was agreed to dismiss SECRET.\f${next}`,
  `${fountain}|The public were excluded from the meeting.\fAppendix 1 to Minute 2|It was agreed to dismiss SECRET.\f${next}`,
  `${fountain}\fAppendix 1 to Minute 2|The press and public were excluded for this report.|SECRET was dismissed.\f${next}`,
])('keeps closed text closed: %s', async (text) => {
  const { record, text: printed } = await read('en', text);
  expect(printed).toContain('SECRET');
  expect(JSON.stringify(publicView(record, printed))).not.toContain('SECRET');
});
