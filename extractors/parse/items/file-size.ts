// Matches the type and size of a linked report after an item's title.
//
//   Allotment Strategy PDF 99 KB      Allotment Strategy (pdf, 1,2 MB)

const type = '(?:pdf|docx?|xlsx?|pptx?)';
const size = String.raw`\d{1,4}(?:[.,]\d{1,3})? ?(?:[km]i?[bo]|[km]t|[km]bytes?)`;

/** A size alone needs brackets, because a title may end in one: "Mailboxes of 500 MB". */
export const fileSizeAtEnd: RegExp = new RegExp(
  String.raw`(?<=\S)[\s,–|-]{1,9}(?:[([]?${type}[\s,:|–-]{0,3}[([]?${size}|[([]${size}(?:[\s,]{1,2}${type})?)[)\]]{0,2}$`.replaceAll(
    ' ?',
    String.raw`\s?`,
  ),
  'iu',
);
